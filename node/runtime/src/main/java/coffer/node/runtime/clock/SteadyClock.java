package coffer.node.runtime.clock;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;

/**
 * A monotonic clock for grace periods: it starts at the wall clock's time and advances with {@link
 * System#nanoTime}.
 */
public final class SteadyClock extends Clock {
  private final Instant start;
  private final long startNanos;
  private final ZoneId zone;

  private SteadyClock(Instant start, long startNanos, ZoneId zone) {
    this.start = start;
    this.startNanos = startNanos;
    this.zone = zone;
  }

  /** Starts at the current time of {@code clock}. */
  public static SteadyClock from(Clock clock) {
    return new SteadyClock(clock.instant(), System.nanoTime(), clock.getZone());
  }

  @Override
  public Instant instant() {
    return start.plusNanos(System.nanoTime() - startNanos);
  }

  @Override
  public ZoneId getZone() {
    return zone;
  }

  @Override
  public Clock withZone(ZoneId another) {
    return new SteadyClock(start, startNanos, another);
  }
}
