package coffer.node.planner;

import static coffer.node.planner.Topologies.DRIVE_BYTES;
import static coffer.node.planner.Topologies.changing;
import static coffer.node.planner.Topologies.minus;
import static coffer.node.planner.Topologies.node;
import static coffer.node.planner.Topologies.plus;
import static coffer.node.planner.Topologies.sized;
import static coffer.node.planner.Topologies.working;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.SlotTable;
import coffer.node.planner.Topology.Node;
import coffer.node.planner.Topology.State;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PlannerTest {
  /** More are for a long run: {@code -Dcoffer.planner.seeds=1000}. */
  private static final int SEEDS = Integer.getInteger("coffer.planner.seeds", 4);

  private final Topology twelve = Topologies.of(3, 4, 4);

  @Test
  void sameInputGivesSameLayoutAndNothingToChange() {
    var layout = first(twelve);
    assertEquals(1, layout.version());
    assertEquals(layout, first(new Topology(twelve.nodes().reversed())));
    assertSame(layout, next(layout, twelve));
  }

  @Test
  void onlyLargeDifferenceInCapacityMovesData() {
    var layout = first(twelve);
    assertSame(layout, next(layout, scaled(twelve, "a0", 1.03)));
    assertSame(layout, next(layout, scaled(twelve, "a0", 0.97)));
    var next = next(layout, scaled(twelve, "a0", 0.5));
    assertEquals(2, next.version());
    assertEquals(3.0 / 7, slots(next, "a0"), 0.001);
    assertEquals((0.75 - 3.0 / 7) / 9, Movement.between(layout, next).written(), 0.001);
  }

  @Test
  void newNodeGetsItsShareAndNothingElseMoves() {
    for (int nodes : new int[] {6, 7, 12, 40}) {
      var before = Topologies.of(1, nodes, 4);
      var layout = first(before);
      var movement = Movement.between(layout, next(layout, plus(before, node("a99", 4))));
      assertEquals(1.0 / (nodes + 1), movement.written(), 0.02 / (nodes + 1));
    }
  }

  @Test
  void leavingNodeGivesUpItsSlotsAndNothingElseMoves() {
    for (int nodes : new int[] {7, 8, 12, 40}) {
      var before = Topologies.of(1, nodes, 4);
      var layout = first(before);
      var next = next(layout, before.with(Set.of("a0"), State.LEAVING));
      assertFalse(next.copies().nodes().contains("a0"));
      assertEquals(0, slots(next, "a0"));
      assertEquals(1.0 / nodes, Movement.between(layout, next).written(), 0.02 / nodes);
    }
  }

  @Test
  void replacementInheritsTheSlots() {
    var layout = first(twelve);
    var next = next(layout, plus(minus(twelve, "b1"), node("b9", 4)));
    assertEquals(1.0 / 12, Movement.between(layout, next).written(), 1e-6);
  }

  @Test
  void nodeThatWasOutGetsItsSlotsBack() {
    var layout = first(twelve);
    var without = next(layout, twelve.with(Set.of("c2"), State.OUT));
    assertEquals(0, slots(without, "c2"));
    var back = Planner.plan(Optional.of(without), twelve, Coding.AUTOMATIC, Map.of("c2", layout));
    assertEquals(new Layout(3, layout.copies(), layout.shards()), back);
  }

  @Test
  void slotsStayWhenNobodyElseMayTakeThem() {
    var six = Topologies.of(1, 6, 1);
    var layout = first(six);
    var next = next(layout, six.with(Set.of("a0"), State.OUT));
    assertEquals(layout.shards(), next.shards());
    assertFalse(next.copies().nodes().contains("a0"));

    var three = Topologies.of(3, 1, 3);
    layout = first(three);
    assertSame(layout, next(layout, changing(three, "a0", node -> working(node, 2))));
  }

  @Test
  void failedDriveMovesNothingWhileItsNodeHasRoom() {
    var layout = first(twelve);
    var failed = changing(twelve, "a0", node -> working(node, 3));
    assertSame(layout, next(layout, failed));
    assertSame(layout, next(layout, filled(failed, layout, 28 * DRIVE_BYTES)));

    var crowded = filled(failed, layout, 40 * DRIVE_BYTES);
    var next = next(layout, crowded);
    assertEquals(3 * 3.0 / 15, slots(next, "a0"), 0.001);
    assertSame(next, next(next, filled(failed, next, 28 * DRIVE_BYTES)));
  }

  @Test
  void otherNodesStandInForMissingDrives() {
    var three = Topologies.of(3, 1, 4);
    var layout = first(three);
    var next = next(layout, changing(three, "a0", node -> working(node, 2)));
    assertEquals(2, slots(next, "a0"));
    assertEquals(1.0 / 9, Movement.between(layout, next).written(), 0.001);
    assertEquals(3, slots(next(next, three), "a0"));
  }

  @Test
  void nodeWithoutRoomIsRelievedOnceAndForGood() {
    var roomy = changing(Topologies.of(1, 6, 4), "a0", node -> sized(node, DRIVE_BYTES, 0));
    var layout = first(roomy);
    assertEquals(1, slots(layout, "a0"));
    assertSame(layout, next(layout, filled(roomy, layout, 5 * DRIVE_BYTES)));

    var full = filled(roomy, layout, 6 * DRIVE_BYTES).with(Set.of("a0"), State.FULL);
    var relieved = next(layout, full);
    assertEquals(6.0 / 21, slots(relieved, "a0"), 0.001);
    assertSame(relieved, next(relieved, full));
    assertSame(relieved, next(relieved, filled(roomy, relieved, 6 * DRIVE_BYTES)));
    assertSame(relieved, next(relieved, filled(roomy, relieved, 5 * DRIVE_BYTES)));

    var emptied = filled(roomy, relieved, 4 * DRIVE_BYTES);
    assertEquals(2, Outlook.of(next(relieved, emptied), emptied).survives().nodes());
  }

  @Test
  void largeDriveCountsForOneSlotOfEachPartition() {
    var sizes = List.of(20 * DRIVE_BYTES, DRIVE_BYTES, DRIVE_BYTES);
    var lopsided = new Node("a9", "a", sizes, 0, 3, State.SERVING);
    var topology = plus(Topologies.of(1, 3, 4), lopsided);
    assertEquals(1 + 2 * 8.0 / 14, slots(first(topology), "a9"), 0.001);
  }

  @Test
  void fullNodeTakesNothingFromOneThatLeaves() {
    var before = Topologies.of(1, 9, 4);
    var layout = first(before);
    var after = before.with(Set.of("a0"), State.LEAVING).with(Set.of("a1"), State.FULL);
    assertEquals(slots(layout, "a1"), slots(next(layout, after), "a1"));
  }

  @Test
  void readsAreSpreadLikeData() {
    var grown = plus(twelve, node("a9", 4), node("b9", 2));
    var layout = next(first(twelve), grown);
    var table = layout.shards().orElseThrow().table();
    for (var node : grown.nodes()) {
      long data =
          IntStream.range(0, Partitions.COUNT)
              .filter(partition -> table.row(partition).subList(0, 5).contains(node.id()))
              .count();
      assertEquals(5.0 / 9, data / slots(layout, node.id()) / Partitions.COUNT, 0.03);
    }
  }

  @Test
  void singleNodeHasAllSlots() {
    var one = Topologies.of(1, 1, 6);
    var layout = first(one);
    assertEquals(Layout.alone(1, "a0", 3, Optional.of(new Code(4, 2))), layout);
    assertSame(layout, next(layout, changing(one, "a0", node -> working(node, 0))));
    assertSame(
        layout,
        Planner.plan(Optional.of(layout), one.with(Set.of("a0"), State.LEAVING), Coding.AUTOMATIC));
  }

  @Test
  void anyChangesKeepThePromisesAndComeToRest() {
    var codings = List.of(Coding.AUTOMATIC, Coding.OFF, Coding.parse("4+2"), Coding.parse("6+3"));
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed * 7919L);
      var coding = codings.get(random.nextBoolean() ? 0 : random.nextInt(codings.size()));
      int zones = 1 + random.nextInt(4);
      var topology = Topologies.of(zones, 1 + random.nextInt(4), 1 + random.nextInt(4));
      var layout = Planner.plan(Optional.empty(), topology, coding);
      var first = layout;
      for (int step = 0; step < 10; step++) {
        topology =
            changed(
                topology, Character.toString('a' + random.nextInt(zones)) + (10 + step), random);
        // Even a hint that is out of date must do no harm.
        var back = Map.of(topology.nodes().getFirst().id(), step % 3 == 0 ? first : layout);
        layout = Planner.plan(Optional.of(layout), topology, coding, back);
        Promises.check(layout, topology);
        assertSame(
            layout, Planner.plan(Optional.of(layout), topology, coding), seed + " " + topology);
      }
    }
  }

  @Test
  void checkerFindsBrokenPromises() {
    var code = new Code(5, 4);
    var copies = first(twelve).copies();
    for (var row : List.of("a0 a1 a2 a3 a0 b0 b1 c0 c1", "a0 a1 a2 b0 b1 b2 c0 c1 d0")) {
      var table = SlotTable.of(9, (_, slot) -> List.of(row.split(" ")).get(slot));
      var broken = new Layout(1, copies, Optional.of(new Layout.Shards(code, table)));
      assertThrows(AssertionError.class, () -> Promises.check(broken, twelve));
    }
    var out = twelve.with(Set.of("a0"), State.OUT);
    assertThrows(AssertionError.class, () -> Promises.check(first(twelve), out));
  }

  private static Topology changed(Topology topology, String newId, Random random) {
    var id = topology.nodes().get(random.nextInt(topology.nodes().size())).id();
    var changed =
        switch (random.nextInt(6)) {
          case 0 -> plus(topology, node(newId, 1 + random.nextInt(6)));
          case 1 -> topology.nodes().size() > 1 ? minus(topology, id) : topology;
          case 2 ->
              changing(topology, id, node -> working(node, random.nextInt(node.drives() + 1)));
          case 3 -> changing(topology, id, node -> withAnyDrives(node, random));
          default -> topology.with(Set.of(id), State.values()[random.nextInt(4)]);
        };
    return changed.nodes().stream().allMatch(node -> node.state() == State.LEAVING)
        ? changed
            .with(Set.of(id), State.SERVING)
            .with(Set.of(changed.nodes().getFirst().id()), State.SERVING)
        : changed;
  }

  private static Node withAnyDrives(Node node, Random random) {
    var drives = node.driveBytes().stream().map(_ -> random.nextInt(4) * DRIVE_BYTES).toList();
    long used = random.nextInt(8) * DRIVE_BYTES;
    return new Node(node.id(), node.zone(), drives, used, node.drives(), node.state());
  }

  private static Layout first(Topology topology) {
    return Planner.plan(Optional.empty(), topology, Coding.AUTOMATIC);
  }

  private static Layout next(Layout layout, Topology topology) {
    var next = Planner.plan(Optional.of(layout), topology, Coding.AUTOMATIC);
    Promises.check(next, topology);
    return next;
  }

  /** The shards of a node in the average partition. */
  private static double slots(Layout layout, String id) {
    return Outlook.loads(layout).getOrDefault(id, 0.0) * Outlook.needed(layout);
  }

  private static Topology scaled(Topology topology, String id, double factor) {
    return changing(topology, id, node -> sized(node, node.capacityBytes() * factor, 0));
  }

  /** The nodes when they hold so many raw bytes, each in its slots. */
  private static Topology filled(Topology topology, Layout layout, long rawBytes) {
    double perSlot = (double) rawBytes / Outlook.bulk(layout).width();
    return new Topology(
        topology.nodes().stream()
            .map(
                (Node node) ->
                    sized(node, (double) node.capacityBytes(), perSlot * slots(layout, node.id())))
            .toList());
  }
}
