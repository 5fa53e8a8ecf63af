package coffer.node.cluster.status;

/**
 * Something about a store's health that its operator should know. Serialized as JSON, and public:
 * it names nodes and zones, but no bucket or key.
 *
 * @param name of a {@link ConditionKind}, or of one that a later release has added
 * @param count of the nodes, groups or blobs that it is about
 * @param summary one sentence
 * @param next what to do about it
 */
public record HealthCondition(
    String name, Severity severity, long count, String summary, String next) {
  /** How much a condition matters, the least first. A store is healthy with nothing above INFO. */
  public enum Severity {
    /** Nothing is wrong. */
    INFO,
    /** Something may be wrong, and cannot be seen now. */
    UNKNOWN,
    /** Requests succeed, but there is less to spare than there should be. */
    WARNING,
    /** Requests fail, or data is lost. */
    ERROR
  }

  HealthCondition advising(String other) {
    return new HealthCondition(name, severity, count, summary, other);
  }
}
