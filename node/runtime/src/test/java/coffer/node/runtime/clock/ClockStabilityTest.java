package coffer.node.runtime.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClockStabilityTest {
  private static final Duration WANTED = Duration.ofMinutes(2);

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private long nanos = -5;
  private final ClockStability span = new ClockStability(() -> now, () -> nanos);

  private boolean steadyAfter(Duration time, long reigning) {
    now = now.plus(time);
    nanos += time.toNanos();
    var told = span.steadyFor(WANTED, reigning);
    assertEquals(told.isPresent() ? Optional.of(now) : Optional.empty(), told);
    return told.isPresent();
  }

  @Test
  void clockIsSteadyAfterWholePeriod() {
    assertEquals(false, steadyAfter(Duration.ofDays(1), 1));
    assertEquals(false, steadyAfter(Duration.ofSeconds(119), 1));
    assertEquals(true, steadyAfter(Duration.ofSeconds(1), 1));
    assertEquals(true, steadyAfter(Duration.ofHours(1), 1));
  }

  @Test
  void jumpRestartsMeasurement() {
    steadyAfter(Duration.ZERO, 1);
    assertEquals(true, steadyAfter(WANTED, 1));
    for (var jump : new Duration[] {Duration.ofDays(8), Duration.ofSeconds(-30)}) {
      now = now.plus(jump);
      assertEquals(false, steadyAfter(Duration.ofSeconds(10), 1));
      assertEquals(false, steadyAfter(Duration.ofSeconds(119), 1));
      assertEquals(true, steadyAfter(Duration.ofSeconds(1), 1));
    }
  }

  @Test
  void newWriterRestartsMeasurement() {
    steadyAfter(Duration.ZERO, 1);
    assertEquals(true, steadyAfter(WANTED, 1));
    assertEquals(false, steadyAfter(WANTED, 2));
    assertEquals(true, steadyAfter(WANTED, 2));
  }
}
