package coffer.node.runtime.clock;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The time for which this process has run, as a periodic task sees it. What a tick is late by does
 * not count: the process was paused or got no CPU, and could not have heard from anybody. For one
 * thread.
 */
public final class AwakeTime {
  private final LongSupplier nanoTime;
  private final long tickNanos;
  private long tickedAt;

  /**
   * @param nanoTime a monotonic clock
   * @param tick the pause between the calls of {@link #tick}
   */
  public AwakeTime(LongSupplier nanoTime, Duration tick) {
    this.nanoTime = nanoTime;
    tickNanos = tick.toNanos();
    tickedAt = nanoTime.getAsLong();
  }

  /** Returns the time that counts since the last call. */
  public Duration tick() {
    long now = nanoTime.getAsLong();
    long passed = now - tickedAt;
    tickedAt = now;
    return Duration.ofNanos(Math.min(passed, tickNanos));
  }
}
