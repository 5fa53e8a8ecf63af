package coffer.node.runtime.clock;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.store.ClockLead;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeClockTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration EIGHT_DAYS = Duration.ofDays(8);

  @TempDir Path folder;

  private Instant now = START;
  private long uptime = 1_000_000;
  private long boot = 7;
  private NodeClock clock;

  @BeforeEach
  void start() throws IOException {
    clock = new NodeClock(folder, wall(), ClockLead.NONE, machine(), new Workers());
    clock.tick();
  }

  @AfterEach
  void stop() {
    clock.close();
  }

  private Clock wall() {
    InstantSource source = () -> now;
    return source.withZone(ZoneOffset.UTC);
  }

  private Uptime machine() {
    return new Uptime() {
      @Override
      public long millis() {
        return uptime;
      }

      @Override
      public long boot() {
        return boot;
      }
    };
  }

  private void pass(Duration time) {
    now = now.plus(time);
    uptime += time.toMillis();
    assertDoesNotThrow(clock::tick);
  }

  private void restartAfter(Duration off, boolean machineToo) throws IOException {
    clock.close();
    now = now.plus(off);
    if (machineToo) {
      boot++;
      uptime = 20_000;
    } else {
      uptime += off.toMillis();
    }
    start();
  }

  private void assertAgreed() {
    assertEquals(Optional.of(now), clock.agreed());
  }

  private void assertPaused() {
    assertEquals(Optional.empty(), clock.agreed());
    assertTrue(clock.reading().paused());
  }

  @Test
  void steadyClockIsTrusted() {
    assertAgreed();
    pass(Duration.ofSeconds(1));
    assertAgreed();
    pass(Duration.ofDays(30));
    assertAgreed();
  }

  @Test
  void jumpPausesExpiryUntilCorrected() {
    now = now.plus(EIGHT_DAYS);
    for (int second = 0; second < 75; second++) {
      pass(Duration.ofSeconds(1));
      assertPaused();
    }
    now = now.minus(EIGHT_DAYS);
    assertTrue(clock.agreed().orElseThrow().compareTo(now) <= 0);
  }

  @Test
  void jumpBeforeStartPausesExpiry() throws IOException {
    for (var machineToo : new boolean[] {false, true}) {
      now = now.plus(EIGHT_DAYS);
      restartAfter(Duration.ofSeconds(5), machineToo);
      pass(Duration.ofSeconds(75));
      assertPaused();
      now = now.minus(EIGHT_DAYS);
      pass(Duration.ofMinutes(3));
      assertAgreed();
    }
  }

  @Test
  void machineUptimeCountsWhileNodeIsStopped() throws IOException {
    pass(Duration.ofMinutes(11));
    restartAfter(EIGHT_DAYS, false);
    assertAgreed();
  }

  @Test
  void longDowntimeIsCaughtUpWithinDay() throws IOException {
    restartAfter(Duration.ofHours(60), true);
    assertPaused();
    pass(Duration.ofHours(10));
    assertPaused();
    restartAfter(Duration.ofMinutes(1), true);
    pass(Duration.ofHours(11));
    assertAgreed();
  }

  @Test
  void rebootDoesNotPauseExpiry() throws IOException {
    restartAfter(Duration.ofMinutes(10), true);
    assertTrue(clock.agreed().isPresent());
    assertTrue(clock.agreed().orElseThrow().isBefore(now));
  }

  @Test
  void operatorCanConfirmClock() throws IOException {
    now = now.plus(EIGHT_DAYS);
    assertPaused();
    assertEquals(now.toEpochMilli(), clock.confirm().toEpochMilli());
    assertAgreed();
    restartAfter(Duration.ZERO, true);
    assertAgreed();
    assertEquals(1, clock.reading().confirmations());
  }

  @Test
  void timestampsUseWitnessedTimeWhenClockIsBehind() {
    pass(Duration.ofDays(1));
    var before = now;
    now = Instant.EPOCH;
    assertEquals(before, clock.dates().instant());
    assertPaused();
    now = before.minusSeconds(60);
    assertEquals(now, clock.dates().instant());
  }

  @Test
  void missingFileFallsBackToStoreTimestamps() throws IOException {
    clock.close();
    var log = Files.createDirectories(folder.resolve("raft/group")).resolve("log");
    for (var damaged : new boolean[] {false, true}) {
      if (damaged) {
        Files.write(folder.resolve(PersistedTime.NAME), new byte[1024]);
      } else {
        Files.delete(folder.resolve(PersistedTime.NAME));
      }
      Files.writeString(log, "");
      try (var files = Files.walk(folder.resolve("raft"))) {
        for (var file : files.toList()) {
          Files.setLastModifiedTime(file, FileTime.from(START));
        }
      }
      now = START.plus(EIGHT_DAYS);
      start();
      assertPaused();
      now = START;
      assertAgreed();
      clock.close();
    }
    start();
  }

  private ClockReading other(Duration clockAhead, Duration witnessedAhead, int confirmations) {
    return new ClockReading(
        now.plus(clockAhead).toEpochMilli(),
        now.plus(witnessedAhead).toEpochMilli(),
        confirmations,
        false);
  }

  @Test
  void majorityOfNodesConfirmsClock() throws IOException {
    restartAfter(EIGHT_DAYS, true);
    assertPaused();
    clock.observe("b", other(Duration.ZERO, Duration.ZERO, 0));
    assertPaused();
    clock.observe("c", other(Duration.ZERO, EIGHT_DAYS.negated(), 0));
    assertPaused();
    clock.observe("c", other(Duration.ZERO, Duration.ZERO, 0));
    assertAgreed();
  }

  @Test
  void simultaneousJumpsConfirmNothing() {
    now = now.plus(EIGHT_DAYS);
    clock.observe("b", other(Duration.ZERO, EIGHT_DAYS.negated(), 0));
    clock.observe("c", other(Duration.ZERO, EIGHT_DAYS.negated(), 0));
    assertPaused();
  }

  @Test
  void contradictedClockPausesExpiryIndefinitely() {
    for (int hour = 0; hour < 100; hour++) {
      pass(Duration.ofHours(1));
      clock.observe("b", other(EIGHT_DAYS.negated(), EIGHT_DAYS.negated(), 0));
      assertPaused();
      clock.observe("c", other(Duration.ZERO, Duration.ZERO, 0));
      assertAgreed();
      clock.observe("c", other(EIGHT_DAYS, EIGHT_DAYS, 0));
      assertPaused();
    }
    pass(Duration.ofMinutes(1));
    assertAgreed();
  }

  @Test
  void confirmationAppliesToAllNodes() {
    now = now.plus(EIGHT_DAYS);
    clock.observe("b", other(Duration.ZERO, EIGHT_DAYS.negated(), 1));
    assertPaused();
    clock.observe("b", other(Duration.ZERO, Duration.ZERO, 1));
    assertAgreed();
    now = now.plus(EIGHT_DAYS);
    clock.observe("b", other(Duration.ZERO, Duration.ZERO, 1));
    assertPaused();
  }

  @Test
  void nodesWithoutReportedTimeAreIgnored() {
    clock.observe("old", ClockReading.NONE);
    clock.observe("older", ClockReading.NONE);
    assertAgreed();
  }
}
