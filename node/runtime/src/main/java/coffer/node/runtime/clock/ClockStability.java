package coffer.node.runtime.clock;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The time for which a wall clock has agreed with a monotonic one. A timestamp that appears to be
 * some minutes old really is, once the clock has been steady for that long, since older ones were
 * written before that, by whatever clock. For one thread.
 */
public final class ClockStability {
  private static final Duration STEP_MAX = Duration.ofSeconds(5);

  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private Optional<Instant> last = Optional.empty();
  private long lastNanos;
  private Duration span = Duration.ZERO;
  private long reign;

  /**
   * @param nanoTime a monotonic clock
   */
  public ClockStability(InstantSource clock, LongSupplier nanoTime) {
    this.clock = clock;
    this.nanoTime = nanoTime;
  }

  /**
   * Samples the clock.
   *
   * @param reigning identifies the writer of the timestamps, such as a term; a new one restarts the
   *     measurement, as a jump does
   * @return the clock's time, if it has been steady for at least {@code wanted}
   */
  public Optional<Instant> steadyFor(Duration wanted, long reigning) {
    long nanos = nanoTime.getAsLong();
    var now = clock.instant();
    var elapsed = Duration.ofNanos(nanos - lastNanos);
    boolean steady =
        reigning == reign
            && last.filter(
                    before ->
                        Duration.between(before, now).minus(elapsed).abs().compareTo(STEP_MAX) < 0)
                .isPresent();
    span = steady ? span.plus(elapsed) : Duration.ZERO;
    last = Optional.of(now);
    lastNanos = nanos;
    reign = reigning;
    return span.compareTo(wanted) >= 0 ? Optional.of(now) : Optional.empty();
  }
}
