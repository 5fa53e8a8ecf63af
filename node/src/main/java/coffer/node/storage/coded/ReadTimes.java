package coffer.node.storage.coded;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The time after which a read counts as slow, so that another way is tried beside it. It rises when
 * all reads are slow, since second reads would then only add to the load.
 */
final class ReadTimes {
  static final Duration SLOW_MIN = Duration.ofMillis(300);

  private static final int SLOW_FACTOR = 4;
  private static final int WEIGHT = 32;

  /** A moving average. */
  private final AtomicLong usualNanos = new AtomicLong();

  void record(long nanos) {
    usualNanos.updateAndGet(usual -> usual + (nanos - usual) / WEIGHT);
  }

  long slowNanos() {
    return Math.max(SLOW_MIN.toNanos(), SLOW_FACTOR * usualNanos.get());
  }
}
