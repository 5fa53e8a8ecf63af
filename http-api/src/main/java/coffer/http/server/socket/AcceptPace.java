package coffer.http.server.socket;

import java.time.Duration;

/**
 * The size of the bursts in which waiting connections are served. On a busy node each task waits
 * for its turn. One connection for each would leave clients waiting for many seconds, and all at
 * once would make admitted requests time out. Not thread-safe.
 */
final class AcceptPace {
  /**
   * However rare the turns are, the queue is served in this time. The AWS SDK for Java waits 10 s
   * for a session.
   */
  static final long QUEUE_NANOS = Duration.ofSeconds(7).toNanos();

  private static final long BURST_NANOS = Duration.ofMillis(10).toNanos();

  private long burstAt;
  private int longestQueue;
  private long due;

  /**
   * @param now when connections began to wait for a turn
   */
  AcceptPace(long now) {
    burstAt = now;
  }

  void beginBurst(long now, int waiting) {
    longestQueue = Math.max(longestQueue, waiting);
    due = Math.ceilDiv(longestQueue * (now - burstAt), QUEUE_NANOS);
    burstAt = now;
  }

  boolean endsBurst(long now, int served) {
    return served >= due && now - burstAt >= BURST_NANOS;
  }
}
