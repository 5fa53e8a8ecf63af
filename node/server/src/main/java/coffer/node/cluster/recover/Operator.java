package coffer.node.cluster.recover;

/** The person who runs a recovery. */
public interface Operator {
  /** Shows a line. */
  void tell(String line);

  /**
   * Asks whether to do what was shown.
   *
   * @throws coffer.node.config.StartException unless the answer is yes
   */
  void requireConsent();

  /** Whether the other groups are to be recovered even if no index node survives. */
  default boolean givesUpIndexNodes() {
    return false;
  }
}
