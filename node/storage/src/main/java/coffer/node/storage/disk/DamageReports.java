package coffer.node.storage.disk;

/** A listener for missing or damaged local replicas. Must not block. */
@FunctionalInterface
public interface DamageReports {
  /**
   * Reports a blob to be fetched again.
   *
   * @param goodNodeId a node whose replica has proved to be good
   */
  void suspect(String blobId, String goodNodeId);
}
