package coffer.http.server.load;

import java.time.Duration;

/**
 * The number of requests that may be in progress, chosen by their measured latency. Once a node is
 * saturated, more requests add only latency, in proportion to their number (Little's law). So the
 * limit is scaled toward the number at which the latency meets its target.
 *
 * <p>Slow drives and distant zones cause latency without load. The target is therefore twice the
 * latency at the floor, where this node's own requests cannot be the cause. Not thread-safe.
 */
final class LatencyLimit {
  /** Far above the latency of an idle node. */
  static final long TARGET_NANOS_MIN = Duration.ofMillis(100).toNanos();

  /** Well below the timeouts of calls between nodes. */
  static final long TARGET_NANOS_MAX = Duration.ofMillis(500).toNanos();

  private static final int LIMIT_MAX = 4_096;

  private final int floor;
  private double limit;
  private double unloadedNanos;

  /**
   * @param floor enough requests to keep a small node busy; also the limit of a node that has just
   *     started
   */
  LatencyLimit(int floor) {
    this.floor = floor;
    this.limit = floor;
  }

  int value() {
    return (int) limit;
  }

  long targetNanos() {
    return Math.clamp((long) (2 * unloadedNanos), TARGET_NANOS_MIN, TARGET_NANOS_MAX);
  }

  /**
   * Adjusts the limit to a period.
   *
   * @param latencyNanos the mean latency in that period
   * @param peak the most requests that were in progress at once
   */
  void update(long latencyNanos, int peak) {
    boolean atFloor = peak <= floor || (value() == floor && peak <= 2 * floor);
    if (atFloor || latencyNanos < unloadedNanos) {
      unloadedNanos += (latencyNanos - unloadedNanos) / 8;
    }
    // The root damps the step, since a period's latency follows from earlier limits too.
    double factor = Math.clamp(Math.sqrt((double) targetNanos() / (latencyNanos + 1)), 0.5, 2);
    // A limit that was not used proves nothing about a higher one.
    double scaled = (peak >= value() ? limit : peak) * factor;
    limit = Math.clamp(factor < 1 ? scaled : Math.max(limit, scaled), floor, LIMIT_MAX);
  }
}
