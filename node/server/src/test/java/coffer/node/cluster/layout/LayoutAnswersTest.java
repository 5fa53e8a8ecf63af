package coffer.node.cluster.layout;

import static coffer.node.cluster.layout.FakeRegion.TB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.check.LayoutReport;
import coffer.node.index.record.NodeCapacity;
import coffer.node.peer.Member;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class LayoutAnswersTest {
  private static LayoutReport ask(FakeRegion region, boolean apply, @Nullable String code) {
    return region.answers.answer(new LayoutRequest.Change(apply, code, List.of(), List.of()));
  }

  private static LayoutReport maintain(FakeRegion region, @Nullable String node, int minutes) {
    return region.answers.answer(new LayoutRequest.Maintenance(node, minutes * 60L));
  }

  private static void assertRefused(String words, LayoutReport report) {
    assertTrue(String.valueOf(report.refusal()).contains(words), report.toString());
  }

  private static double moved(LayoutReport report) {
    return Objects.requireNonNull(report.scopes().getFirst().moveBytes()) / (double) TB;
  }

  @Test
  void olderClusterGetsALayoutAndThenACodeOnlyOnRequest() {
    var region =
        new FakeRegion(false, false).add("a1", 3, TB).add("b1", 3, TB).add("c1", 3, TB).settle();
    assertNull(region.answers.answer(new LayoutRequest.Show()).coding());
    assertEquals(0, moved(ask(region, false, null)));
    assertEquals(Map.of(), region.rows.scopes());
    assertTrue(ask(region, true, null).changed());
    assertEquals("none", region.pass(1).code());
    assertFalse(ask(region, true, null).changed());
    var coded = ask(region, true, "auto");
    assertEquals(1.8, moved(coded), 0.01);
    assertTrue(coded.scopes().getFirst().survives().zone());
    assertEquals("5+4", region.pass(1).code());
  }

  @Test
  void planOfAnAddedNodeChangesNothing() {
    var region = FakeRegion.of(1, "a1", "a2", "a3", "a4", "a5", "a6");
    var rows = region.rows;
    var added = List.of(new LayoutRequest.NewNode("a", 10 * TB, 1));
    var plan = region.answers.answer(new LayoutRequest.Change(false, null, List.of(), added));
    assertEquals((1.5 + 0.3) / 7, moved(plan), 0.02);
    assertEquals(70.0 / 1.5, plan.scopes().getFirst().usableBytes() / (double) TB, 2);
    assertEquals("new", plan.nodes().getLast().state());
    assertEquals(moved(plan), plan.nodes().getLast().inBytes() / (double) TB, 0.02);
    assertRefused(
        "by joining",
        region.answers.answer(new LayoutRequest.Change(true, null, List.of(), added)));
    assertSame(rows, region.rows);
  }

  @Test
  void impossibleChangesAreRefusedWithTheReason() {
    var region = FakeRegion.of(3, "a1", "b1", "c1");
    var rows = region.rows;
    assertRefused("only 9 drives", ask(region, true, "8+3"));
    assertRefused("loss of a zone", ask(region, true, "7+2"));
    assertRefused("expected off, auto", ask(region, true, "six"));
    assertRefused(
        "no node left",
        region.answers.answer(
            new LayoutRequest.Change(false, null, List.of("a1", "b1", "c1"), List.of())));
    assertRefused("no node has the id x", maintain(region, "x", 5));
    region.members.keySet().forEach(id -> region.measure(id, 10 * TB, 8 * TB, 3));
    assertRefused("would have room for", ask(region, true, "off"));
    region.outdated = true;
    assertRefused("keep changing", maintain(region, null, 5));
    region.add("c2", 3, 0).silent.add("c2");
    assertRefused("c/c2 does not answer", ask(region, true, "auto"));
    region.knowsMembers = false;
    assertRefused("does not know the members", ask(region, true, "auto"));
    assertSame(rows, region.rows);
  }

  @Test
  void bytesOfASilentZoneAreUnknownAndNotZero() {
    var region = FakeRegion.of(3, "a1", "b1", "c1");
    region.silent.add("c1");
    assertNull(ask(region, false, "off").scopes().getLast().moveBytes());
  }

  @Test
  void maintenanceStopsTheTimeUntilItEndsByItself() {
    for (var node : Arrays.asList("a/a4", null)) {
      var region = FakeRegion.of(1, "a1", "a2", "a3", "a4");
      assertEquals(1, maintain(region, node, 60).maintenance().size());
      region.silent.add("a4");
      assertEquals(Set.of(), region.pass(88).out());
      assertEquals(Map.of(), region.rows.basis().maintenance());
      assertEquals(Set.of("a4"), region.pass(2).out());
    }
  }

  @Test
  void maintenanceOfOneNodeCoversNoOtherAndCanBeEnded() {
    var region = FakeRegion.of(1, "a1", "a2", "a3", "a4");
    maintain(region, "a3", 600);
    region.silent.add("a4");
    assertEquals(Set.of("a4"), region.pass(30).out());
    maintain(region, null, 600);
    assertRefused("on for all nodes", maintain(region, "a1", 0));
    assertEquals(List.of(), maintain(region, null, 0).maintenance());
    assertRefused("standalone", maintain(new FakeRegion(true, true).add("a1", 1, 0), null, 5));
  }

  @Test
  void nodeMayNotLeaveIfTheCodeOrTheDataWouldNotFit() {
    var region = FakeRegion.of(1, "a1", "a2", "a3", "a4", "a5", "a6");
    assertEquals(Optional.empty(), region.answers.objectionToLeaving("a6"));
    ask(region, true, "4+2");
    assertTrue(region.answers.objectionToLeaving("a6").orElseThrow().contains("another code"));
    ask(region, true, "auto");
    region.members.keySet().forEach(id -> region.measure(id, 10 * TB, 9 * TB, 1));
    assertTrue(region.answers.objectionToLeaving("a6").orElseThrow().contains("first add a node"));
    assertEquals(
        Optional.empty(), region.turn("a6", Member.State.LEAVING).answers.objectionToLeaving("a6"));
  }

  @Test
  void noChangeTakesAStoreBelowTheMinimumRedundancy() {
    var words = "min-redundancy = 2 would refuse";
    var alone = new FakeRegion(true, true).add("a1", 4, TB).settle();
    assertTrue(objection(alone, NodeCapacity.even(6 * TB, 3), 2).contains(words));
    assertRefused(
        words,
        alone.answersWith(2).answer(new LayoutRequest.Change(true, "3+1", List.of(), List.of())));
    var zone = FakeRegion.of(1, "a1", "a2", "a3");
    assertTrue(zone.answersWith(2).objectionToLeaving("a3").orElseThrow().contains(words));
  }

  @Test
  void drainNeedsRoomAndDrivesInService() {
    var region = new FakeRegion(true, true).add("a1", 3, TB).settle();
    var roomy = NodeCapacity.even(6 * TB, 2);
    assertEquals("", objection(region, roomy, 1));

    assertTrue(
        objection(region, NodeCapacity.even(2 * TB, 2), 0).startsWith("there would be room"));
    var oneFailed = new NodeCapacity(List.of(6 * TB), 0, 2, false);
    assertTrue(objection(region, oneFailed, 0).startsWith("too few drives"));
  }

  @Test
  void drainThatChangesTheCodeNeedsRoomForEveryNewShard() {
    var four = new FakeRegion(true, true).add("a1", 4, TB).settle();
    var eight = new FakeRegion(true, true).add("a1", 8, TB).settle();
    var node = four.members().getFirst();
    var three = NodeCapacity.even(6 * TB, 3);

    assertEquals("", objection(four, three, 0));
    assertTrue(
        four.answers.objectionToShrinking(node, three, 1).orElse("").contains("another code"));
    assertTrue(eight.answers.objectionToShrinking(node, NodeCapacity.even(7 * TB, 7), 2).isEmpty());
  }

  private static String objection(FakeRegion region, NodeCapacity less, int minRedundancy) {
    return region
        .answersWith(minRedundancy)
        .objectionToShrinking(region.members().getFirst(), less, 0)
        .orElse("");
  }
}
