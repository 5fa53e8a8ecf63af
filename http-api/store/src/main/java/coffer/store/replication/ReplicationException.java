package coffer.store.replication;

/** A refusal by this store's own policies or buckets, in the terms in which a site would refuse. */
public final class ReplicationException extends RuntimeException {
  private final int status;
  private final String code;

  /**
   * @param code of an S3 error, or AWS's reason of a failed replication
   */
  public ReplicationException(int status, String code, String message) {
    super(message, null, false, false);
    this.status = status;
    this.code = code;
  }

  public int status() {
    return status;
  }

  public String code() {
    return code;
  }
}
