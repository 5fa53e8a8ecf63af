package coffer.node.index.log.raft;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The decision to send one follower an extra heartbeat, because its reads wait to learn that an
 * entry is committed. Ratis tells it only with the next message. If that is an entry, the follower
 * flushes it first, and a heartbeat may be 250 ms away.
 *
 * <p>A follower gets at most one notice for each entry, and none unless it asks.
 */
final class CommitNotice {
  private final AtomicLong wanted = new AtomicLong();

  /** For the thread of the follower's appender. */
  private long sent;

  /** Notes that reads wait for a committed entry; from any thread. */
  void want(long index) {
    wanted.accumulateAndGet(index, Math::max);
  }

  /**
   * Whether a notice would help now. A follower can commit only what it has flushed.
   *
   * @param matched the last entry that the follower has acknowledged
   * @param committed the commit index that it has reported
   */
  boolean isDue(long matched, long committed) {
    long index = wanted.get();
    return index > Math.max(sent, committed) && matched >= index;
  }

  /** Notes that a heartbeat lets the follower commit all entries up to this one. */
  void sent(long index) {
    sent = Math.max(sent, index);
  }
}
