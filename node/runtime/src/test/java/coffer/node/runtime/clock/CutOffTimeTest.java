package coffer.node.runtime.clock;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.service.MovableClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CutOffTimeTest {
  @TempDir private Path folder;

  private final MovableClock clock = new MovableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private long boot = 1;
  private long upMillis = 5000;
  private long nanos;
  private OptionalLong confirmed = OptionalLong.empty();

  private CutOffTime start() {
    confirmed = OptionalLong.empty();
    var uptime =
        new Uptime() {
          @Override
          public long millis() {
            return upMillis;
          }

          @Override
          public long boot() {
            return boot;
          }
        };
    return new CutOffTime(
        folder, Duration.ofHours(24), () -> confirmed, clock, uptime, () -> nanos);
  }

  private CutOffTime confirm(CutOffTime time) throws IOException {
    time.tick();
    confirmed = OptionalLong.of(nanos);
    time.tick();
    return time;
  }

  private void pass(int hours) {
    var span = Duration.ofHours(hours);
    clock.advance(span);
    upMillis += span.toMillis();
    nanos += span.toNanos();
  }

  private void reboot(int hoursByClock) {
    clock.advance(Duration.ofHours(hoursByClock));
    boot++;
    upMillis = 0;
  }

  @Test
  void limitPassesWithoutTicksAndBeginsAnewWithAConfirmation() throws IOException {
    var time = confirm(start());
    pass(23);
    assertFalse(time.isOver());
    pass(1);
    assertTrue(time.isOver());
    assertFalse(confirm(time).isOver());
    assertFalse(start().isOver());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, -1000, 1000})
  void neitherRestartsNorTheClockMoveTheLimit(int clockJumpHours) throws IOException {
    confirm(start());
    for (int hour = 0; hour < 24; hour++) {
      var time = start();
      time.tick();
      assertFalse(time.isOver());
      pass(1);
      clock.advance(Duration.ofHours(clockJumpHours));
    }
    assertTrue(start().isOver());
  }

  @Test
  void timeWithoutPowerCounts() throws IOException {
    var time = confirm(start());
    pass(10);
    time.tick();
    reboot(13);
    assertFalse(start().isOver());
    pass(1);
    assertTrue(start().isOver());
  }

  @Test
  void clockThatIsSetBackDuringARebootEndsTheTime() throws IOException {
    confirm(start());
    reboot(-1);
    assertTrue(start().isOver());
  }

  @Test
  void timeInSuspensionCounts() throws IOException {
    var time = confirm(start());
    confirmed = OptionalLong.of(++nanos);
    upMillis += Duration.ofHours(24).toMillis();
    time.tick();
    time.tick();
    assertTrue(time.isOver());
  }

  @Test
  void missingOrDamagedFileGrantsNoTime() throws IOException {
    assertTrue(start().isOver());
    confirm(start());
    Files.write(folder.resolve(CutOffTime.FILE), new byte[1024]);
    assertTrue(start().isOver());
    confirm(start());
    assertFalse(start().isOver());
  }
}
