package coffer.node.cluster.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.recover.RecoveryPlan.LostGroup;
import coffer.node.cluster.recover.Survivor.Replica;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.LogTail;
import coffer.node.index.log.VoterTerm;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ChosenGroup.Phase;
import coffer.node.peer.route.WireJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A node's name is its zone and a number; its Raft peer id is that name in upper case. */
final class RecoveryPlanTest {
  private static final List<Member> NODES =
      Stream.of("a1", "a2", "a3", "b1", "b2", "c1").map(RecoveryPlanTest::member).toList();
  private static final List<String> REGION = List.of("A1", "B1", "C1");
  private static final List<String> ZONE_A = List.of("A1", "A2", "A3");
  private static final List<String> INDEX_NODES = List.of("A2", "A3", "B2");
  private static final Map<String, Phase> SEATS =
      Map.of("a2", Phase.HOLDING, "a3", Phase.HOLDING, "b2", Phase.HOLDING);

  private static Member member(String name) {
    var peer = name.toUpperCase(Locale.ROOT);
    return new Member(name, name.substring(0, 1), "127.0.0.1", 1, peer, Member.State.ACTIVE, "");
  }

  private static LogPosition at(long term, long index) {
    return new LogPosition(term, index);
  }

  private static LogTail log(List<String> voters, LogPosition applied, LogPosition... ends) {
    return new LogTail(7, applied, List.of(ends), List.of(voters));
  }

  private static Survivor survivor(String name, LogTail region, LogTail zone) {
    var replicas =
        List.of(
            new Replica("region", false, region),
            new Replica("zone/" + name.charAt(0), false, zone));
    return new Survivor(member(name), NODES, replicas, Set.of());
  }

  private static Survivor survivor(String name) {
    var zone =
        switch (name.charAt(0)) {
          case 'a' -> ZONE_A;
          case 'b' -> List.of("B1", "B2");
          default -> List.of("C1");
        };
    return survivor(name, log(REGION, at(1, 5)), log(zone, at(1, 5)));
  }

  private static RecoveryPlan plan(Survivor... survivors) {
    return RecoveryPlan.of(List.of(survivors), NODES);
  }

  private static RecoveryPlan plan(String... names) {
    return plan(Stream.of(names).map(RecoveryPlanTest::survivor).toArray(Survivor[]::new));
  }

  private static List<String> lost(RecoveryPlan plan) {
    return plan.lost().stream().map(LostGroup::name).toList();
  }

  private static String sourceOfRegion(RecoveryPlan plan) {
    return plan.lost().getFirst().source().self().nodeId();
  }

  @Test
  void aLeaderThatHasYetToStepDownShowsNoQuorum() {
    var voters = List.of(List.of("a", "b", "c"));
    var silent = Duration.ofMillis(1100);
    assertFalse(Survivor.hearsQuorum("a", voters, Map.of("b", silent, "c", silent)));
    assertFalse(Survivor.hearsQuorum("a", voters, Map.of("listener", Duration.ZERO)));
    assertTrue(Survivor.hearsQuorum("a", voters, Map.of("b", silent, "c", Duration.ofMillis(250))));
    assertTrue(Survivor.hearsQuorum("a", List.of(List.of("a")), Map.of()));
  }

  @Test
  void groupsWithQuorumAreLeftAlone() {
    var plan = plan("a1", "a2", "b1", "b2");
    assertEquals(List.of(), lost(plan));
    assertEquals(Set.of(), plan.fenced());
    assertEquals(List.of("c"), plan.silentZones());
  }

  @Test
  void recoveryOfZoneFencesNoNodeOfAnother() {
    var plan = plan("a1", "b1", "b2");
    assertEquals(List.of("zone/a"), lost(plan));
    assertEquals(Set.of("a2", "a3", "A2", "A3"), plan.fenced());
    assertFalse(String.join("\n", PlanText.consequences(plan, List.of())).contains("ALL"));
  }

  @Test
  void recoveryOfRegionFencesAllSilentNodesAndWarnsOfTheirZones() {
    var plan = plan("a1", "a2");
    assertEquals(List.of("region"), lost(plan));
    assertEquals(Set.of("a3", "b1", "b2", "c1", "B1", "C1"), plan.fenced());
    var text = String.join("\n", PlanText.consequences(plan, List.of()));
    assertTrue(text.contains("ALL directory buckets of b") && text.contains("of c"), text);
  }

  @Test
  void rolledBackReplicaCountsOnlyIfAllVotersAnswer() {
    var replicas =
        List.of(
            new Replica("region", false, log(REGION, at(1, 2)), true),
            new Replica("zone/c", false, log(List.of("C1"), at(1, 2))));
    var restored = new Survivor(member("c1"), NODES, replicas, Set.of());
    var plan = plan(survivor("b1"), survivor("b2"), restored);
    assertEquals(List.of("region"), lost(plan));
    assertFalse(plan.fenced().contains("C1"));
    assertEquals(
        List.of(),
        lost(plan(survivor("a1"), survivor("a2"), survivor("b1"), survivor("b2"), restored)));
  }

  @Test
  void halfOfTheVotersIsNoQuorum() {
    assertEquals(List.of("zone/b"), lost(plan("a1", "a2", "b1")));
  }

  @Test
  void changeOfMembersNeedsBothQuorums() {
    var changing = new LogTail(7, at(1, 5), List.of(), List.of(List.of("A1", "A2"), REGION));
    var zone = log(ZONE_A, at(1, 5));
    assertEquals(
        List.of("region"),
        lost(plan(survivor("a1", changing, zone), survivor("a2", changing, zone))));
  }

  @Test
  void laterTermWinsOverLongerLogAndListenersCount() {
    var zone = log(ZONE_A, at(1, 5));
    var plan =
        plan(
            survivor("a1", log(REGION, at(1, 5), at(1, 90)), zone),
            survivor("a2", log(REGION, at(1, 5), at(1, 6), at(2, 8)), zone),
            survivor("a3", log(REGION, at(1, 5), at(1, 6), at(2, 7)), zone));
    assertEquals("a2", sourceOfRegion(plan));
    assertEquals(7 + VoterTerm.UNSEEN_TERMS, plan.lost().getFirst().term());
  }

  @Test
  void logThatLacksAnAppliedEntryIsNeverChosen() {
    var zone = log(ZONE_A, at(1, 5));
    var plan =
        plan(
            survivor("a1", log(REGION, at(2, 6)), zone),
            survivor("a2", log(REGION, at(1, 5), at(3, 6)), zone));
    assertEquals("a1", sourceOfRegion(plan));
  }

  @Test
  void emptyReplacementsAreNoVoters() {
    var region = log(REGION, at(1, 5));
    var none = new LogTail(0, LogPosition.NONE, List.of(), List.of());
    var old = log(List.of("A1", "X", "Y"), at(1, 5));
    var plan =
        plan(
            survivor("a1", region, old),
            survivor("a2", region, none),
            survivor("a3", region, none),
            survivor("b1"),
            survivor("b2"));
    assertEquals(List.of("zone/a"), lost(plan));
    assertEquals("a1", plan.lost().getFirst().source().self().nodeId());
    assertEquals(Set.of("X", "Y"), plan.fenced());
    assertTrue(
        plan(survivor("a2", region, none), survivor("b1"), survivor("c1"))
            .lost()
            .getFirst()
            .empty());
  }

  @Test
  void returningNodeChangesThePlan() {
    assertTrue(plan("a1", "a2").equivalent(plan("a1", "a2")));
    assertFalse(plan("a1", "a2").equivalent(plan("a1", "a2", "a3")));
  }

  /** The survivor with these seats in its rows, and with a log of the objects if one is given. */
  private static Survivor with(Survivor node, Map<String, Phase> seats, LogTail... objects) {
    var replicas = new ArrayList<>(node.replicas());
    Stream.of(objects).forEach(log -> replicas.add(1, new Replica("objects", false, log)));
    return new Survivor(
        node.self(), NODES, replicas, Set.of(), List.of(new Survivor.Chosen("objects", seats)));
  }

  @Test
  void recoveryOfTheObjectsRemovesOnlyLostIndexNodes() {
    var plan =
        plan(
            with(survivor("a1"), SEATS),
            with(survivor("a2"), SEATS, log(INDEX_NODES, at(1, 9))),
            with(survivor("c1"), SEATS));
    assertEquals(List.of("objects"), lost(plan));
    assertEquals(List.of(), plan.gone());
    assertEquals(Set.of("a3", "b2", "A3", "B2"), plan.fenced(), "b1 is silent, but only stores");
    var text = String.join("\n", PlanText.consequences(plan, List.of()));
    assertTrue(text.contains("after entry 9, if there were any, to its general purpose"), text);
  }

  @Test
  void formerIndexNodeThatAnswersIsNeitherFencedNorTheSource() {
    var seats = new HashMap<>(SEATS);
    seats.put("c1", Phase.CLOSING);
    var before = List.of("A1", "A2", "A3", "B2", "C1");
    var plan =
        plan(
            with(survivor("a1"), seats),
            with(survivor("a2"), seats, log(before, at(1, 9))),
            with(survivor("c1"), seats, log(before, at(1, 20))));
    assertEquals(Set.of("a3", "b2", "A3", "B2"), plan.fenced());
    assertEquals("a2", plan.lost().getFirst().source().self().nodeId());
  }

  @Test
  void newestRowsOfTheRegionSayWhoIsAnIndexNode() {
    var behind = survivor("a1", log(REGION, at(1, 2)), log(ZONE_A, at(1, 5)));
    var plan =
        plan(
            with(behind, Map.of("b1", Phase.HOLDING)),
            with(survivor("a2"), SEATS, log(INDEX_NODES, at(1, 9))),
            with(survivor("c1"), SEATS));
    assertFalse(plan.fenced().contains("b1"));
  }

  @Test
  void replicaThatNeverCaughtUpDoesNotSaveTheObjects() {
    var seats = new HashMap<>(SEATS);
    seats.put("a1", Phase.FILLING);
    var plan =
        plan(with(survivor("a1"), seats, log(INDEX_NODES, at(1, 2))), with(survivor("c1"), seats));
    assertEquals(List.of("objects"), plan.gone().stream().map(Survivor.Chosen::group).toList());
    assertFalse(lost(plan).contains("objects"));
  }

  @Test
  void reportSurvivesTheWire() {
    var sent = with(survivor("a1", log(REGION, at(1, 5), at(2, 9)), log(ZONE_A, at(1, 5))), SEATS);
    var json = WireJson.bytes(sent);
    assertEquals(sent, WireJson.parse(json, Survivor.class));
  }
}
