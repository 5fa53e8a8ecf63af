package coffer.bench.slow;

import coffer.bench.wire.Throttle;
import java.util.concurrent.TimeUnit;

/** Holds one transfer to a steady rate. Not thread-safe. */
final class Pace implements Throttle {
  static final long SLOWEST_BYTES_PER_SECOND = 16_000;
  static final long FASTEST_BYTES_PER_SECOND = 64_000;
  private static final long SECOND_NANOS = 1_000_000_000;

  /** Transfers wake in groups, which costs much less CPU time than waking each alone. */
  private static final long TICK_NANOS = SECOND_NANOS / 20;

  private final long bytesPerSecond;
  private long due = System.nanoTime();

  Pace(long bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
  }

  /** Returns the bytes per second of one of several transfers, whose rates are evenly spaced. */
  static long rate(int number, int count) {
    long span = FASTEST_BYTES_PER_SECOND - SLOWEST_BYTES_PER_SECOND;
    return FASTEST_BYTES_PER_SECOND - span * number / Math.max(1, count - 1);
  }

  @Override
  public void moved(int bytes) throws InterruptedException {
    long now = System.nanoTime();
    // A slow link cannot catch up, so at most one second of a delay is made good.
    due = Math.max(due, now - SECOND_NANOS) + bytes * SECOND_NANOS / bytesPerSecond;
    TimeUnit.NANOSECONDS.sleep(due - Math.floorMod(due, TICK_NANOS) - now);
  }
}
