package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ProbeScheduleTest {
  private final ProbeSchedule schedule = new ProbeSchedule(Duration.ofSeconds(15));
  private long now = -Duration.ofDays(1).toNanos();

  /** Looks at the drive every second, and returns the number of trial writes. */
  private int probesIn(Duration span) {
    int probes = 0;
    for (long second = 0; second < span.toSeconds(); second++) {
      probes += schedule.take(now) ? 1 : 0;
      now += Duration.ofSeconds(1).toNanos();
    }
    return probes;
  }

  @Test
  void idleDriveIsProbedOnceAnHour() {
    assertEquals(20, probesIn(ProbeSchedule.IDLE_AFTER));
    assertEquals(24, probesIn(Duration.ofDays(1)));
  }

  @Test
  void useResumesTheProbesAtOnce() {
    probesIn(Duration.ofMinutes(10));
    schedule.used(now);
    assertEquals(1, probesIn(Duration.ofSeconds(1)));
    assertEquals(4, probesIn(Duration.ofMinutes(1)));
  }

  @Test
  void errorIsFollowedByAProbe() {
    probesIn(Duration.ofSeconds(2));
    schedule.force();
    assertEquals(1, probesIn(Duration.ofSeconds(1)));
  }
}
