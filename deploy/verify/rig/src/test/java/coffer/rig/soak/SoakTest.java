package coffer.rig.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.Topology;
import coffer.rig.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SoakTest {
  private static final List<FaultKind> ALL = List.of(FaultKind.values());
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir private Path folder;
  private final AtomicLong clock = new AtomicLong();

  private static List<Trial> trials(long seed, int count) {
    var possible =
        SoakPlan.TOPOLOGIES.stream().collect(Collectors.toMap(topology -> topology, any -> ALL));
    return Stream.generate(new SoakPlan(seed, possible, false)::next).limit(count).toList();
  }

  /** Creates a soak of kills on one node from seed 1, whose trials take a minute each. */
  private Soak soak(Soak.Runner runner) {
    var plan = new SoakPlan(1, Map.of(new Topology(1, 1), List.of(FaultKind.KILL)), false);
    Soak.Runner timed =
        (trial, own) -> {
          clock.addAndGet(Duration.ofMinutes(1).toNanos());
          return runner.run(trial, own);
        };
    return new Soak(
        plan, List.of(FaultKind.KILL, FaultKind.WIPE), folder, timed, clock::get, line -> {});
  }

  private static TrialResult result(Trial trial, String... failures) {
    return new TrialResult(trial, Map.of("kill", 2), List.of(failures));
  }

  @Test
  void everyKindSoonHasItsTurn() {
    for (long seed = 0; seed < 200; seed++) {
      var early = new HashSet<FaultKind>();
      trials(seed, ALL.size() / 2).forEach(trial -> early.addAll(trial.kinds()));
      assertEquals(Set.copyOf(ALL), early, "seed " + seed);
      var pairs = new HashSet<String>();
      for (var trial : trials(seed, SoakPlan.TOPOLOGIES.size() * ALL.size() * 2 / 3)) {
        trial.kinds().forEach(kind -> pairs.add(trial.topology() + " " + kind));
        assertTrue(trial.kinds().size() >= 2 && trial.kinds().size() <= 5, trial::toString);
        assertFalse(
            trial.kinds().containsAll(List.of(FaultKind.DAMAGE, FaultKind.LOSE_ZONE_QUORUM)));
      }
      assertEquals(
          SoakPlan.TOPOLOGIES.size() * ALL.size(), pairs.size(), "on each topology, seed " + seed);
    }
  }

  @Test
  void everyTrialOfRedundancyTestsTheClaim() {
    var plan = new SoakPlan(1, Map.of(new Topology(1, 3, 3), SoakPlan.REDUNDANCY_KINDS), false);
    var seen = new HashSet<FaultKind>();
    for (var trial : Stream.generate(plan::next).limit(7).toList()) {
      assertTrue(trial.kinds().contains(FaultKind.CAN_FAIL), trial::toString);
      seen.addAll(trial.kinds());
    }
    assertEquals(Set.copyOf(SoakPlan.REDUNDANCY_KINDS), seen);
  }

  @Test
  void planFollowsFromItsSeed() {
    assertEquals(trials(7, 20), trials(7, 20));
    assertThrows(IllegalArgumentException.class, () -> new SoakPlan(7, Map.of(), false));
  }

  @Test
  void stopsByItself() throws Exception {
    Soak.Runner passing = (trial, own) -> result(trial);
    assertEquals(3, soak(passing).run(Duration.ofSeconds(150), 100).results().size());
    assertEquals(2, soak(passing).run(HOUR, 2).results().size());
    var failing = soak((trial, own) -> result(trial, "a check"));
    assertEquals(Soak.FAILURES_MAX, failing.run(HOUR, 100).results().size());
  }

  @Test
  void trialThatIsStoppedHasNotFailed() throws Exception {
    var soak = new ArrayList<Soak>();
    soak.add(
        soak(
            (trial, own) -> {
              if (trial.seed() == 2) {
                soak.getFirst().stop();
                throw new IOException("its nodes are gone");
              }
              return result(trial);
            }));

    assertThrows(InterruptedException.class, () -> soak.getFirst().run(HOUR, 100));

    assertFalse(Files.readString(folder.resolve("soak.txt")).contains("VIOLATED"));
    assertFalse(Files.exists(folder.resolve("seed-3")));
  }

  @Test
  void failedSeedsAreKeptAndTheirFaultsNotCounted() throws Exception {
    Soak.Runner runner =
        (trial, own) -> {
          if (trial.seed() == 3) {
            throw new IOException("no node starts");
          }
          return trial.seed() == 2 ? result(trial, "a check") : result(trial);
        };
    var report = soak(runner).run(HOUR, 4);

    assertEquals(4, report.survived(FaultKind.KILL));
    try (var left = Files.list(folder)) {
      assertEquals(
          List.of("seed-2", "seed-3", "soak.txt"),
          left.map(file -> file.getFileName().toString()).sorted().toList());
    }
    var command = Files.readString(folder.resolve("seed-2/command.txt")).strip();
    assertTrue(command.contains("run --seed 2 --zones 1 --nodes 1 --faults kill "), command);
    var page = Files.readString(folder.resolve("soak.txt"));
    for (var text : List.of("VIOLATED", command, "a check", "no node starts", "no turn: wipe")) {
      assertTrue(page.contains(text), page);
    }
    assertThrows(IOException.class, () -> soak(runner).run(HOUR, 4), "nothing is overwritten");
  }
}
