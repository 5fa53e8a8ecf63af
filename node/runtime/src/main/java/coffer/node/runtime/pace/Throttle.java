package coffer.node.runtime.pace;

import coffer.worker.TokenBucket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** What background work asks before or after each step. Safe for use by several threads. */
@FunctionalInterface
public interface Throttle {
  /**
   * The least that a step counts as, in bytes: a tiny one still costs a seek, a call or a flush.
   */
  long STEP_BYTES_MIN = 32 << 10;

  /** Never waits. */
  Throttle NONE = bytes -> {};

  /** Counts a step that reads or writes so many bytes, and waits until earlier ones are paid. */
  void take(long bytes) throws InterruptedException;

  /** A way to wait. */
  @FunctionalInterface
  interface Sleeper {
    Sleeper THREAD = TimeUnit.NANOSECONDS::sleep;

    void sleep(long nanos) throws InterruptedException;
  }

  /**
   * A fixed rate that all callers share.
   *
   * @param credit how much time that callers have left unused they may make up for later
   */
  static Throttle of(long bytesPerSecond, Duration credit) {
    return of((double) bytesPerSecond, credit, System::nanoTime, Sleeper.THREAD);
  }

  static Throttle of(double perSecond, Duration credit, LongSupplier nanoTime, Sleeper sleeper) {
    var bucket = new TokenBucket(0, nanoTime.getAsLong());
    return bytes -> {
      long wait;
      synchronized (bucket) {
        bucket.fill(perSecond, perSecond * (double) credit.toMillis() / 1000, nanoTime.getAsLong());
        wait = bucket.nanosUntil(bucket.take((double) bytes), perSecond);
      }
      if (wait > 0) {
        sleeper.sleep(wait);
      }
    };
  }
}
