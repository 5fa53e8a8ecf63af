package coffer.node.bucket;

/**
 * A revocable lease on a bucket's configuration, for requests on the node of the bucket's actor,
 * which revokes it before it starts a change. Checking it saves them a message to the actor. Never
 * leaves the process.
 */
public final class LocalLease {
  private volatile boolean over;

  boolean isOver() {
    return over;
  }

  /** Revokes the lease. */
  void end() {
    over = true;
  }
}
