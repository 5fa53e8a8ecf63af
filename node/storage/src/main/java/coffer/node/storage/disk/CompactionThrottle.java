package coffer.node.storage.disk;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Gatherers;
import org.rocksdb.RocksDBException;

/**
 * The throttle of background copies to tables, so that they do not occupy a core and the disk:
 * after each mebibyte it pauses for three times as long as that took, unless the copy is urgent.
 */
final class CompactionThrottle {
  static final int STEP_BYTES = 1 << 20;
  static final long REST_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(8);

  /** Without pauses, p99 of PUTs by a single client is a quarter higher. */
  private static final int RESTS = 3;

  private final BooleanSupplier hurried;
  private final LongSupplier nanoTime;
  private final Rest rest;
  private long since;
  private long copied;

  /** A way to pause. */
  @FunctionalInterface
  interface Rest {
    void last(long nanos) throws InterruptedException;

    Rest THREAD = TimeUnit.NANOSECONDS::sleep;
  }

  /**
   * Starts measuring.
   *
   * @param hurried whether writers may soon wait for the copy
   */
  CompactionThrottle(BooleanSupplier hurried, LongSupplier nanoTime, Rest rest) {
    this.hurried = hurried;
    this.nanoTime = nanoTime;
    this.rest = rest;
    this.since = nanoTime.getAsLong();
  }

  /** Reports copied bytes; pauses when it is time. */
  void copied(int bytes) {
    copied += bytes;
    if (copied >= STEP_BYTES) {
      pause();
    }
  }

  /** A change of rows under the lock of {@link PackedBlobs}. */
  interface Step<T> {
    void with(List<T> some) throws RocksDBException;
  }

  /**
   * Does work in parts of {@link PackedBlobs#STEP}, with pauses. The lock is not fair: taken again
   * at once, it would keep writers out until the end.
   */
  <T> void inSteps(List<T> all, Step<T> step) throws RocksDBException {
    for (var some : all.stream().gather(Gatherers.windowFixed(PackedBlobs.STEP)).toList()) {
      step.with(some);
      pause();
    }
  }

  private void pause() {
    copied = 0;
    if (!hurried.getAsBoolean()) {
      long worked = nanoTime.getAsLong() - since;
      try {
        rest.last(Math.min(RESTS * worked, REST_NANOS_MAX));
      } catch (InterruptedException stopping) {
        Thread.currentThread().interrupt();
      }
    }
    since = nanoTime.getAsLong();
  }
}
