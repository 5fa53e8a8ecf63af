package coffer.rig.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Topology;
import coffer.rig.fault.FaultKind.After;
import coffer.rig.fault.FaultKind.Reach;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ScheduleGeneratorTest {
  private static final Duration LENGTH = Duration.ofMinutes(20);
  private static final List<FaultKind> ALL = FaultKind.of(List.of("all"));
  private static final List<Topology> TOPOLOGIES =
      List.of(new Topology(1, 1), new Topology(1, 3), new Topology(3, 1), new Topology(3, 3));
  private static final int SEEDS = Boolean.getBoolean("coffer.long") ? 1000 : 250;

  @Test
  void scheduleIsReproducible() {
    var topology = new Topology(3, 3);
    var once = ScheduleGenerator.generate(7, topology, ALL, LENGTH);
    assertEquals(once, ScheduleGenerator.generate(7, topology, ALL, LENGTH));
    assertEquals(once.toString(), ScheduleGenerator.generate(7, topology, ALL, LENGTH).toString());
    assertNotEquals(once, ScheduleGenerator.generate(8, topology, ALL, LENGTH));
  }

  @Test
  void faultsAreSurvivable() {
    var overlapping = 0;
    for (var topology : TOPOLOGIES) {
      for (long seed = 0; seed < SEEDS; seed++) {
        overlapping += assertSurvivable(topology, seed);
      }
    }
    assertTrue(overlapping > SEEDS, "faults hardly ever overlap: " + overlapping);
  }

  /** Evaluated again at each start of a fault, without the rule that generated the schedule. */
  private static int assertSurvivable(Topology topology, long seed) {
    var faults = ScheduleGenerator.generate(seed, topology, ALL, LENGTH);
    var overlapping = 0;
    var starts = faults.stream().mapToLong(fault -> fault.start().toNanos()).toArray();
    var ends =
        faults.stream().mapToLong(fault -> SafetyRule.recoveredAt(fault).toNanos()).toArray();
    for (var fault : faults) {
      long now = fault.start().toNanos();
      var holding = new ArrayList<Fault>();
      for (int other = 0; other < starts.length; other++) {
        if (starts[other] <= now && ends[other] > now) {
          holding.add(faults.get(other));
        }
      }
      overlapping += holding.size() > 1 ? 1 : 0;
      Supplier<String> what = () -> topology + ", seed " + seed + ": " + holding;
      var harmful = holding.stream().filter(other -> other.kind().reach() != Reach.NOBODY).toList();
      if (harmful.stream().anyMatch(ScheduleGeneratorTest::exclusiveFaultsDoNotOverlap)) {
        assertEquals(1, harmful.size(), what);
      }
      var away = new HashSet<NodeId>();
      harmful.forEach(other -> away.addAll(SafetyRule.unavailable(other)));
      assertTrue(away.size() <= 1 || cutZoneIsOneOfThree(topology, away), what);
      assertFalse(fault.end().compareTo(LENGTH) > 0, what);
    }
    return overlapping;
  }

  private static boolean exclusiveFaultsDoNotOverlap(Fault fault) {
    return fault.kind().after() == After.HEALS || fault.kind().reach() == Reach.ANY_NODE;
  }

  private static boolean cutZoneIsOneOfThree(Topology topology, Set<NodeId> away) {
    return topology.zones() >= 3
        && away.stream().map(NodeId::zone).collect(Collectors.toSet()).size() == 1;
  }

  @Test
  void everyPossibleFaultOccurs() {
    for (var topology : TOPOLOGIES) {
      var rule = new SafetyRule(topology);
      var possible = ALL.stream().filter(kind -> rule.obstacle(kind).isEmpty()).toList();
      var seen =
          ScheduleGenerator.generate(3, topology, ALL, LENGTH).stream()
              .map(Fault::kind)
              .collect(Collectors.toSet());
      assertEquals(Set.copyOf(possible), seen, topology.toString());
    }
  }

  @Test
  void roundsGiveEachKindItsTurns() {
    var kinds = List.of(FaultKind.PAUSE, FaultKind.KMS_DISABLE, FaultKind.LOSE_ZONE_QUORUM);
    for (long seed = 0; seed < SEEDS; seed++) {
      var faults = ScheduleGenerator.rounds(seed, new Topology(1, 3), kinds, 2);
      var byKind = faults.stream().collect(Collectors.groupingBy(Fault::kind));
      kinds.forEach(kind -> assertEquals(2, byKind.getOrDefault(kind, List.of()).size()));
      for (var loss : byKind.getOrDefault(FaultKind.LOSE_ZONE_QUORUM, List.of())) {
        var holding =
            faults.stream()
                .filter(other -> other.start().compareTo(loss.start()) <= 0)
                .filter(other -> other.end().compareTo(loss.start()) >= 0);
        assertEquals(List.of(loss), holding.toList(), "a quorum is lost alone");
      }
    }
  }

  @Test
  void keyIsDisabledOnlyWhileSomeNodeCanBeAsked() {
    for (var kind : List.of(FaultKind.CUT_CLIENTS, FaultKind.PAUSE, FaultKind.KILL)) {
      assertEquals(0, disablingsDuring(kind, new Topology(1, 1)), kind.word());
      assertTrue(disablingsDuring(kind, new Topology(1, 3)) > 0, kind.word());
    }
    assertTrue(disablingsDuring(FaultKind.LATENCY, new Topology(1, 1)) > 0);
  }

  private static long disablingsDuring(FaultKind kind, Topology topology) {
    return LongStream.range(0, SEEDS)
        .mapToObj(
            seed ->
                ScheduleGenerator.rounds(seed, topology, List.of(kind, FaultKind.KMS_DISABLE), 1))
        .filter(both -> both.getFirst().kind() == kind)
        .filter(both -> both.getLast().start().compareTo(both.getFirst().end()) < 0)
        .count();
  }

  @Test
  void accidentsMustBeRequested() {
    assertTrue(ALL.stream().noneMatch(FaultKind::isAccident));
    assertTrue(new SafetyRule(new Topology(1, 1)).obstacle(FaultKind.PART_OLDER).isEmpty());
    var zonesOfOne = new SafetyRule(new Topology(3, 1));
    assertTrue(zonesOfOne.obstacle(FaultKind.LOSE_REGION_QUORUM).isEmpty());
    assertTrue(zonesOfOne.obstacle(FaultKind.LOSE_ZONE_QUORUM).isPresent());
  }

  @Test
  void threeOfFiveVotersAreLostOnlyWhereAZoneKeepsTheBlobs() {
    assertTrue(new SafetyRule(new Topology(1, 5)).obstacle(FaultKind.LOSE_ZONE_QUORUM).isPresent());
    var region = FaultKind.LOSE_REGION_QUORUM;
    assertTrue(new SafetyRule(new Topology(5, 1)).obstacle(region).isPresent());
    assertTrue(new SafetyRule(new Topology(3, 3)).obstacle(region).isEmpty());
    var voters =
        List.of(
            new NodeId(1, 1),
            new NodeId(1, 2),
            new NodeId(2, 1),
            new NodeId(2, 2),
            new NodeId(3, 1));
    assertEquals(voters.subList(2, 5), QuorumLoss.majority(voters, voters.get(1)));
    assertEquals(voters.subList(0, 2), QuorumLoss.majority(voters.subList(0, 3), voters.get(2)));
  }

  @Test
  void onlyOneNodeIsDamaged() {
    for (long seed = 0; seed < SEEDS; seed++) {
      var damaged = new ArrayList<NodeId>();
      ScheduleGenerator.generate(
              seed, new Topology(3, 3), List.of(FaultKind.DAMAGE), Duration.ofMinutes(5))
          .forEach(fault -> damaged.addAll(fault.targets()));
      assertEquals(1, Set.copyOf(damaged).size());
    }
  }

  @Test
  void unsurvivableFaultsMustBeRequested() {
    assertFalse(ALL.contains(FaultKind.KILL_ALL));
    var asked = FaultKind.of(List.of("kill-all"));
    var topology = new Topology(3, 1);
    var faults = ScheduleGenerator.generate(1, topology, asked, LENGTH);
    assertFalse(faults.isEmpty());
    faults.forEach(fault -> assertEquals(topology.nodes(), fault.targets()));
  }

  @Test
  void onlyReplicaOfZoneIsKept() {
    for (var kind : List.of(FaultKind.WIPE, FaultKind.DAMAGE)) {
      assertTrue(new SafetyRule(new Topology(3, 1)).obstacle(kind).isPresent());
      assertTrue(new SafetyRule(new Topology(1, 3)).obstacle(kind).isEmpty());
    }
  }

  @Test
  void shortScheduleHasSeveralFaults() {
    var faults = ScheduleGenerator.generate(5, new Topology(3, 3), ALL, Duration.ofMinutes(2));
    assertTrue(faults.size() >= 4, faults.toString());
  }
}
