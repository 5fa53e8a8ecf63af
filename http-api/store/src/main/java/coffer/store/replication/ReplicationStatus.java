package coffer.store.replication;

/** The values of {@code x-amz-replication-status}. */
public enum ReplicationStatus {
  PENDING,
  COMPLETED,
  FAILED,
  REPLICA;

  public static final String HEADER = "x-amz-replication-status";
}
