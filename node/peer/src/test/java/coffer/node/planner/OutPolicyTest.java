package coffer.node.planner;

import static coffer.node.planner.Topologies.DRIVE_BYTES;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.planner.OutPolicy.Presence;
import coffer.node.planner.OutPolicy.Verdict;
import coffer.node.planner.Topology.State;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OutPolicyTest {
  private static final Duration LONG = ofMinutes(30);

  private final OutPolicy policy = new OutPolicy(LONG);
  private final Map<String, Presence> presence = new HashMap<>();
  private Topology topology = Topologies.of(3, 4, 4);
  private Set<String> inMaintenance = Set.of();

  @Test
  void nodeIsOutWhenItHasStayedAway() {
    away(LONG.minusSeconds(1), "a0");
    assertEquals(List.of(Verdict.WAITING, Verdict.IN), verdicts("a0", "a1"));
    away(LONG, "a0");
    assertEquals(List.of(Verdict.OUT, Verdict.IN), verdicts("a0", "a1"));
  }

  @Test
  void nodeIsInWhenItHasStayedUp() {
    topology = topology.with(Set.of("a0"), State.OUT);
    assertEquals(List.of(Verdict.OUT), verdicts("a0"));
    presence.put("a0", new Presence(true, ofSeconds(59)));
    assertEquals(List.of(Verdict.OUT), verdicts("a0"));
    presence.put("a0", new Presence(true, ofSeconds(60)));
    assertEquals(List.of(Verdict.IN), verdicts("a0"));
  }

  @Test
  void maintenanceChangesNobodysState() {
    topology = topology.with(Set.of("b0"), State.OUT);
    inMaintenance = Set.of("a0", "b0");
    away(LONG, "a0", "b0");
    assertEquals(List.of(Verdict.MAINTENANCE, Verdict.OUT), verdicts("a0", "b0"));
  }

  @Test
  void zoneIsNeverOut() {
    away(LONG, "a0", "a1", "a2");
    away(ofSeconds(5), "a3");
    assertEquals(List.of(Verdict.ZONE_AWAY, Verdict.ZONE_AWAY), verdicts("a0", "a3"));
  }

  @Test
  void manyNodesAtOnceAreExpectedBack() {
    away(LONG, "a0", "b0");
    assertEquals(List.of(Verdict.OUT), verdicts("a0"));
    away(ofSeconds(5), "c0");
    assertEquals(List.of(Verdict.TOO_MANY_AWAY), verdicts("a0"));
    topology = Topologies.of(3, 5, 4);
    assertEquals(List.of(Verdict.OUT), verdicts("a0"));
  }

  @Test
  void nodeStaysInIfNobodyCanTakeItsSlots() {
    away(LONG, "a0");
    topology = Topologies.of(1, 3, 4);
    assertEquals(List.of(Verdict.NO_PLACE), verdicts("a0"));
    topology = Topologies.of(1, 4, 1);
    assertEquals(List.of(Verdict.OUT), verdicts("a0"));
  }

  @Test
  void onlyAsManyAreOutAsTheOthersHaveRoomFor() {
    topology = filled(Topologies.of(1, 10, 1), 0.8);
    away(ofMinutes(40), "a7");
    away(LONG, "a1");
    assertEquals(List.of(Verdict.OUT, Verdict.NO_ROOM), verdicts("a7", "a1"));

    // The others have not received anything yet.
    topology = topology.with(Set.of("a7"), State.OUT);
    topology = Topologies.changing(topology, "a0", node -> Topologies.sized(node, 1e12, 7e11));
    assertEquals(List.of(Verdict.NO_ROOM), verdicts("a1"));
    away(ofDays(2), "a7");
    assertEquals(List.of(Verdict.OUT), verdicts("a1"));
  }

  private static Topology filled(Topology empty, double fill) {
    return new Topology(
        empty.nodes().stream()
            .map(node -> Topologies.sized(node, 1e12, fill * DRIVE_BYTES))
            .toList());
  }

  private void away(Duration since, String... ids) {
    Stream.of(ids).forEach(id -> presence.put(id, new Presence(false, since)));
  }

  private List<Verdict> verdicts(String... ids) {
    var code = Codes.automatic(new Domains(topology));
    var verdicts = policy.decide(topology, code, presence, inMaintenance);
    return Stream.of(ids).map(id -> verdicts.getOrDefault(id, Verdict.IN)).toList();
  }
}
