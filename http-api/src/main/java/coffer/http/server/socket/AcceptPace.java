package coffer.http.server.socket;

import java.time.Duration;

/**
 * The size of the bursts in which waiting connections are served. On a busy node each task waits
 * for its turn. One connection for each would leave clients waiting for many seconds, and all at
 * once would make admitted requests time out. Not thread-safe.
 */
final class AcceptPace {
  private static final long BURST_NANOS = Duration.ofMillis(10).toNanos();

  private final long queueNanos;
  private long burstAt;
  private int longestQueue;
  private long due;

  /**
   * @param queueTime in which the queue is served, however rare the turns are
   * @param now when connections began to wait for a turn
   */
  AcceptPace(Duration queueTime, long now) {
    queueNanos = queueTime.toNanos();
    burstAt = now;
  }

  void beginBurst(long now, int waiting) {
    longestQueue = Math.max(longestQueue, waiting);
    due = Math.ceilDiv(longestQueue * (now - burstAt), queueNanos);
    burstAt = now;
  }

  boolean endsBurst(long now, int served) {
    return served >= due && now - burstAt >= BURST_NANOS;
  }
}
