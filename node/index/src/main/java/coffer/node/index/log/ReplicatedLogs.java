package coffer.node.index.log;

/** The logs of all groups of this process. */
public interface ReplicatedLogs extends AutoCloseable {

  /**
   * The log of a group.
   *
   * @throws IllegalArgumentException for an unknown group
   */
  ReplicatedLog replicatedLog(String group);

  /** Stops all groups; their appliers are not called after it returns. */
  @Override
  void close();
}
