package coffer.http.server.load;

import java.time.Duration;

/**
 * The measurement of a lane's latency, period by period: the time that all its requests spent in
 * the store, divided by the steps that they made. A step is a request, or a MiB of a transfer. Time
 * counts as it passes, so requests that hang show at once; and not while a request waits for its
 * client, since a slow client is no sign of load. Not thread-safe.
 */
final class Period {
  static final Duration SHORTEST = Duration.ofMillis(250);

  private static final long LONGEST_NANOS = Duration.ofSeconds(1).toNanos();

  /** The first steps of an upload only fill buffers, and say nothing about the store. */
  private static final int STEPS_PER_REQUEST_MIN = 8;

  private int inStore;
  private long countedAt;
  private long began;
  private long spentNanos;
  private long steps;
  private int peak;

  Period(long now) {
    began = now;
    countedAt = now;
  }

  /**
   * Records a change.
   *
   * @param moreInStore requests that begin to wait for the store, or cease to if negative
   */
  void count(long now, int moreInStore, long moreSteps) {
    spentNanos += inStore * (now - countedAt);
    countedAt = now;
    inStore += moreInStore;
    steps += moreSteps;
  }

  void running(int count) {
    peak = Math.max(peak, count);
  }

  boolean isOver(long now) {
    long length = now - began;
    boolean onlyClientsAreSlow = inStore == 0 && steps == 0;
    return length >= LONGEST_NANOS
        || (length >= SHORTEST.toNanos()
            && (steps >= (long) STEPS_PER_REQUEST_MIN * peak || onlyClientsAreSlow));
  }

  /** The most requests that were in progress at once. */
  int peak() {
    return peak;
  }

  /** Begins the next period, and returns this one's latency in nanoseconds. */
  long end(long now, int running) {
    count(now, 0, 0);
    long latency = spentNanos / Math.max(1, steps);
    began = now;
    spentNanos = 0;
    steps = 0;
    peak = running;
    return latency;
  }
}
