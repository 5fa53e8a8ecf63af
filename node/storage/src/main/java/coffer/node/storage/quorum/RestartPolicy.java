package coffer.node.storage.quorum;

/** Until when a blob that loses its quorum may start again, as copies. */
public enum RestartPolicy {
  NEVER,
  /** While all its accepted chunks are on this node, so that no piece has to be finished early. */
  WITHIN_FIRST_STRIPE,
  ALWAYS;

  boolean allows(int settledStripes) {
    return this == ALWAYS || (this == WITHIN_FIRST_STRIPE && settledStripes == 0);
  }
}
