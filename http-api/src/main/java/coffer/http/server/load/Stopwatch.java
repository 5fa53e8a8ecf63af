package coffer.http.server.load;

import java.util.function.LongSupplier;

/**
 * The latency of one admitted request, without the time in which it waits for its client: a slow
 * client is no sign of load. It is measured in steps, of one request or of one MiB, so that a long
 * transfer is evidence while it lasts. Thread-safe.
 */
final class Stopwatch {
  static final int STEP_BYTES = 1 << 20;

  private final Lane lane;
  private final LongSupplier nanoTime;
  private boolean withClient;
  private boolean stopped;
  private long since;
  private long nanos;
  private long bytes;

  /** Starts with the store at work. */
  Stopwatch(Lane lane, LongSupplier nanoTime) {
    this.lane = lane;
    this.nanoTime = nanoTime;
    since = nanoTime.getAsLong();
  }

  /** The request waits for its client from now on. */
  synchronized void pause() {
    if (withClient || stopped) {
      return;
    }
    withClient = true;
    lane.withClient(1);
    nanos += nanoTime.getAsLong() - since;
    if (bytes >= STEP_BYTES) {
      lane.measured(nanos, bytes / STEP_BYTES);
      nanos = 0;
      bytes %= STEP_BYTES;
    }
  }

  /** The store is at work from now on. */
  synchronized void resume() {
    if (withClient) {
      withClient = false;
      lane.withClient(-1);
      since = nanoTime.getAsLong();
    }
  }

  synchronized void moved(long count) {
    bytes += count;
  }

  /**
   * Ends the measurement.
   *
   * @param served false after a failure, whose time is that of an outage or of a refusal
   */
  synchronized void stop(boolean served) {
    resume();
    if (served && !stopped) {
      lane.measured(nanos + nanoTime.getAsLong() - since, Math.max(1, bytes / STEP_BYTES));
    }
    stopped = true;
  }
}
