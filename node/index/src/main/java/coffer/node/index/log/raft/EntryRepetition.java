package coffer.node.index.log.raft;

/**
 * The decision to send one follower the last entry again, because its acknowledgement was lost.
 *
 * <p>Ratis learns what a follower has only from its answers to entries. If the answer to the last
 * one is lost with its connection, that entry waits for the next. A new leader accepts no next
 * entry until its first is committed, so its group would stop for good.
 *
 * <p>For the thread of the follower's appender.
 */
final class EntryRepetition {
  private static final long REPEAT_AFTER_MS = 200;

  /** The last entry, while it is neither on its way nor acknowledged; otherwise -1. */
  private long unacknowledged = -1;

  private long unacknowledgedSince;

  /** Notes that the last entry is on its way, is still to be sent, or has been acknowledged. */
  void reset() {
    unacknowledged = -1;
  }

  /**
   * Notes that the last entry was sent and not acknowledged, and tells whether to repeat it. That
   * helps only if the follower has answered something else since.
   *
   * @param silentMs the time since the follower's last answer
   */
  boolean isDue(long last, long silentMs, long nowNanos) {
    if (unacknowledged != last) {
      unacknowledged = last;
      unacknowledgedSince = nowNanos;
      return false;
    }
    long waitedMs = (nowNanos - unacknowledgedSince) / 1_000_000;
    return waitedMs >= REPEAT_AFTER_MS && silentMs < waitedMs;
  }
}
