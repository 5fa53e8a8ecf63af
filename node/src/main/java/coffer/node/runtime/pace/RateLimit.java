package coffer.node.runtime.pace;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A rate limit in bytes per second, shared by all callers, which it delays. */
public final class RateLimit implements Throttle {
  private final long bytesPerSecond;
  private final long creditNanos;
  private final LongSupplier nanoTime;
  private final Sleeper sleeper;
  private long freeAt;

  /** A way to wait. */
  @FunctionalInterface
  public interface Sleeper {
    void sleep(long nanos) throws InterruptedException;

    Sleeper THREAD = TimeUnit.NANOSECONDS::sleep;
  }

  public RateLimit(long bytesPerSecond, LongSupplier nanoTime, Sleeper sleeper) {
    this(bytesPerSecond, Duration.ZERO, nanoTime, sleeper);
  }

  /**
   * @param credit how much time that callers have left unused they may make up for later
   */
  public RateLimit(long bytesPerSecond, Duration credit, LongSupplier nanoTime, Sleeper sleeper) {
    this.creditNanos = credit.toNanos();
    this.bytesPerSecond = bytesPerSecond;
    this.nanoTime = nanoTime;
    this.sleeper = sleeper;
    this.freeAt = nanoTime.getAsLong();
  }

  /** Waits until the earlier bytes fit the rate. */
  @Override
  public void take(long bytes) throws InterruptedException {
    long wait;
    synchronized (this) {
      long now = nanoTime.getAsLong();
      long from = Math.max(now - creditNanos, freeAt);
      freeAt = from + TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond;
      wait = from - now;
    }
    if (wait > 0) {
      sleeper.sleep(wait);
    }
  }
}
