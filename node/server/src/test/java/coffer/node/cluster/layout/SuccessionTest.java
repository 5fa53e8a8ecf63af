package coffer.node.cluster.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.SlotTable;
import coffer.node.planner.Movement;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SuccessionTest {
  private static String id(int node, int generation) {
    return "a%015d%016d".formatted(node, generation);
  }

  private static FakeRegion region(int nodes, int drives) {
    return FakeRegion.of(
        drives, IntStream.range(0, nodes).mapToObj(node -> id(node, 0)).toArray(String[]::new));
  }

  /** As by a recovery, with a layout after each removal. */
  private static void lose(FakeRegion region, int... nodes) {
    for (int node : nodes) {
      region.members.remove(id(node, 0));
      region.settle();
    }
  }

  private static void assertSameSlots(Layout before, Layout after) {
    assertEquals(before.code(), after.code());
    assertTrue(after.version() > before.version());
    assertEquals(lineages(before.copies()), lineages(after.copies()));
    assertEquals(
        lineages(before.shards().orElseThrow().table()),
        lineages(after.shards().orElseThrow().table()));
  }

  private static SlotTable lineages(SlotTable table) {
    return SlotTable.of(table.width(), (row, slot) -> table.node(row, slot).substring(0, 16));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 31})
  void successorGetsTheSlotsAlsoOfANodeThatWasOut(int minutesAway) {
    var region = region(7, 1);
    var before = region.layout();
    region.silent.add(id(3, 0));
    region.pass(minutesAway).members.remove(id(3, 0));
    region
        .add(id(3, 1), 1, FakeRegion.TB)
        .turn(id(3, 1), Member.State.JOINING)
        .silent
        .add(id(3, 1));
    region.settle().turn(id(3, 1), Member.State.ACTIVE).silent.clear();
    assertSameSlots(before, region.settle().layout());
    assertEquals(region.members.keySet(), Planning.placed(region.layout()));
  }

  @ParameterizedTest
  @CsvSource({"9, 5+4", "11, 2+2"})
  void layoutFromBeforeARecoveryReturnsWithTheSuccessors(int minutesApart, String meanwhile) {
    var region = region(3, 3);
    var before = region.layout();
    lose(region, 1, 2);
    assertEquals("2+1", region.pass(20).code());
    assertEquals(meanwhile, region.add(id(2, 1), 3, FakeRegion.TB).pass(minutesApart).code());
    assertSameSlots(before, region.add(id(1, 1), 3, FakeRegion.TB).settle().layout());
    assertEquals(region.members.keySet(), Planning.placed(region.layout()));
    assertEquals(Optional.empty(), region.rows.of(FakeRegion.ALL).orElseThrow().beforeOut());
  }

  @Test
  void successorThatComesBeforeAnyNewLayoutWaitsForTheOthersToo() {
    var region = region(3, 3);
    var before = region.layout();
    region.members.keySet().retainAll(Set.of(id(0, 0)));
    assertEquals("5+4", region.add(id(2, 1), 3, FakeRegion.TB).pass(9).code());
    assertSameSlots(before, region.add(id(1, 1), 3, FakeRegion.TB).settle().layout());
  }

  @Test
  void emptyNodeEndsTheWaitForASuccessor() {
    var region = region(3, 3);
    var before = region.layout();
    lose(region, 1, 2);
    region.add(id(2, 1), 3, FakeRegion.TB).settle().add(id(9, 0), 3, 0).settle();
    assertEquals(before.code(), region.layout().code());
    assertEquals(region.members.keySet(), Planning.placed(region.layout()));
  }

  @Test
  void emptyNodeMayComeBeforeTheSuccessor() {
    var region = region(3, 3);
    var before = region.layout();
    lose(region, 1, 2);
    region.add(id(9, 0), 3, 0).settle().add(id(2, 1), 3, FakeRegion.TB).settle();
    assertEquals(region.members.keySet(), Planning.placed(region.layout()));
    assertEquals(
        2.0 / 3,
        Movement.between(before, region.layout()).written(),
        0.001,
        "the slots of two ids");
  }
}
