package coffer.node.cluster.layout;

import static coffer.node.cluster.layout.FakeRegion.TB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.LayoutStatus;
import coffer.node.index.record.StoredLayouts;
import coffer.node.peer.Member;
import coffer.node.planner.Movement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LayoutKeeperTest {
  @Test
  void newStoreGetsLayoutsForTheRegionAndEachZone() {
    var region = FakeRegion.of(3, "a1", "b1", "c1");
    assertEquals("5+4", region.code());
    assertEquals(4, region.rows.scopes().size());
    assertEquals(List.of(), region.status().behind());
    var rows = region.rows;
    assertSame(rows, region.pass(3).rows);
  }

  @Test
  void onlyTheLeaderWritesAndOnlyOnceItKnowsTheMembers() {
    var region = new FakeRegion(true, false).add("a1", 1, 0);
    region.knowsMembers = false;
    assertEquals(StoredLayouts.NONE, region.settle().rows);
    region.knowsMembers = true;
    region.leads = false;
    assertEquals(StoredLayouts.NONE, region.settle().rows);
    assertEquals(List.of("a1"), region.status().behind());
  }

  @Test
  void olderClusterStaysOnTheHashWhereNodesGoOutToo() {
    var region = new FakeRegion(false, false);
    Stream.of("a1", "a2", "a3", "a4").forEach(id -> region.add(id, 1, TB));
    region.settle().silent.add("a4");
    assertEquals(Set.of("a4"), region.pass(30).rows.map(region.members()).out());
    assertEquals(Map.of(), region.rows.scopes());
    assertEquals(List.of(), region.status().behind());
  }

  @Test
  void standaloneNodeHasALayoutFromItsSecondDriveOn() {
    var node = new FakeRegion(true, true).add("a1", 1, TB);
    assertEquals(StoredLayouts.NONE, node.settle().rows);
    assertEquals("4+2", node.measure("a1", 60 * TB, TB, 6).settle().code());
    // Its shards must become a copy again.
    assertEquals("none", node.measure("a1", 10 * TB, TB, 1).settle().code());
    assertEquals(1, node.layout().copies().width());
  }

  @Test
  void olderStandaloneNodeKeepsCopiesAlsoAsTheFirstOfACluster() {
    var node = new FakeRegion(false, true).add("a1", 6, TB).settle();
    assertEquals("none", node.code());
    var cluster = new FakeRegion(false, false).add("a1", 6, TB).add("a2", 6, 0);
    cluster.rows = node.rows;
    assertEquals(Set.of("a1", "a2"), Planning.placed(cluster.settle().layout()));
    assertEquals("none", cluster.code());
  }

  @Test
  void clusterThatFormsNodeByNodeEndsAsIfPlannedAtOnce() {
    var grown = new FakeRegion(true, false);
    var young = new FakeRegion(true, false);
    var whole = new FakeRegion(true, false);
    for (var id : List.of("a1", "a2", "a3", "a4", "a5")) {
      grown.add(id, 1, 0).settle();
      young.add(id, 1, 1 << 20).settle();
      whole.add(id, 1, 0);
    }
    assertEquals("3+2", whole.settle().code());
    assertEquals(whole.layout().shards(), grown.layout().shards());
    assertEquals(whole.layout().copies(), grown.layout().copies());
    assertEquals(5, grown.layout().version());
    assertEquals("3+2", young.code());
  }

  @Test
  void nodeGoesOutOnlyIfItIsDownAndDoesNotAnswer() {
    var region = FakeRegion.of(1, "a1", "a2", "a3", "a4", "a5", "a6", "a7");
    region.slow.add("a6");
    region.unreported.add("a7");
    assertEquals(Set.of(), region.pass(60).out());
    region.slow.add("a7");
    assertEquals(Set.of("a7"), region.pass(31).out());
  }

  @Test
  void nodeGoesOutAfterItsTimeAndGetsItsOwnSlotsBack() {
    var region = FakeRegion.of(1, "a1", "a2", "a3", "a4", "a5", "a6", "a7");
    var before = region.layout();
    region.silent.add("a7");
    assertSame(before, region.pass(29).layout());
    assertEquals(Set.of("a7"), region.pass(1).out());
    assertFalse(region.status().places("a7"));
    assertEquals("4+2", region.code());
    region.silent.clear();
    assertEquals(Set.of(), region.pass(1).out());
    assertEquals(0, Movement.between(before, region.layout()).written(), 0.01);
    assertEquals(before.version() + 2, region.layout().version());
    assertEquals(Optional.empty(), region.rows.of(FakeRegion.ALL).orElseThrow().beforeOut());
  }

  @Test
  void oneAnswerBeginsTheTimeAnewAndAnElectionDoesNot() {
    var region = FakeRegion.of(1, "a1", "a2", "a3", "a4");
    region.silent.add("a4");
    region.pass(20).silent.clear();
    region.settle().silent.add("a4");
    region.pass(10).leads = false;
    region.pass(10).leads = true;
    assertEquals(Set.of(), region.pass(9).out());
    assertEquals(Set.of("a4"), region.pass(1).out());
  }

  @Test
  void followerThatWasCutOffPutsNobodyOutEarly() {
    var region = FakeRegion.of(1, "a1", "a2", "a3", "a4");
    region.leads = false;
    region.silent.addAll(List.of("a2", "a3", "a4"));
    region.pass(60).silent.removeAll(List.of("a2", "a3"));
    region.leads = true;
    assertEquals(Set.of(), region.pass(29).out());
    assertEquals(Set.of("a4"), region.pass(1).out());
  }

  @Test
  void zoneThatReturnsNodeByNodePutsNobodyOut() {
    var region = FakeRegion.of(2, "a1", "a2", "b1", "b2", "c1", "c2");
    region.silent.addAll(List.of("c1", "c2"));
    assertEquals(Set.of(), region.pass(120).out());
    region.silent.remove("c1");
    assertEquals(Set.of(), region.pass(29).out());
    assertEquals(Set.of("c2"), region.pass(1).out());
  }

  @Test
  void nodeWithoutAnotherPlaceIsNamedButNotOut() {
    var region = FakeRegion.of(1, "a1", "a2", "a3");
    region.silent.add("a3");
    assertEquals(Set.of(), region.pass(31).out());
    assertEquals(
        List.of("a3"), region.status().absent().stream().map(LayoutStatus.Absent::node).toList());
  }

  @Test
  void replacementChangesTheLayoutOnceAndKeepsTheCode() {
    var region = FakeRegion.of(3, "a1", "a2", "a3");
    var before = region.layout();
    region.members.remove("a3");
    region.add("a4", 3, 0).turn("a4", Member.State.JOINING).silent.add("a4");
    assertSame(before, region.pass(5).layout());
    assertEquals(List.of("a3"), region.status().behind());
    region.turn("a4", Member.State.ACTIVE).silent.clear();
    assertEquals("5+4", region.settle().code());
    assertEquals(1.0 / 3, Movement.between(before, region.layout()).written(), 0.001);
  }

  @Test
  void replacementThatNeverStartsIsNotAwaitedForEver() {
    var region = FakeRegion.of(1, "a1", "a2", "a3");
    region.members.remove("a3");
    region.add("a4", 1, 0).turn("a4", Member.State.JOINING).silent.add("a4");
    assertEquals(Set.of("a1", "a2"), Planning.placed(region.pass(10).layout()));
  }

  @Test
  void removedNodesLeaveNoTrace() {
    var region = FakeRegion.of(1, "a1", "a2", "b1");
    region.members.keySet().retainAll(Set.of("a1"));
    assertEquals(Set.of("a1"), region.settle().rows.basis().capacities().keySet());
    assertEquals(2, region.rows.scopes().size());
    assertFalse(region.status().places("a2") || region.status().places("b1"));
  }

  @Test
  void capacityCountsOnceItHasChangedMuchAndForAWhile() {
    var region = FakeRegion.of(1, "a1", "a2", "a3", "a4", "a5", "a6", "a7");
    var rows = region.rows;
    assertSame(rows, region.measure("a1", 9_600_000_000_000L, TB, 1).pass(5).rows);
    region.measure("a1", 5 * TB, TB, 1).settle().measure("a1", 10 * TB, TB, 1).pass(5);
    assertSame(rows, region.measure("a1", 5 * TB, TB, 1).settle().rows);
    assertEquals(2, region.pass(1).layout().version());
  }

  @Test
  void refusedChangeIsPlannedAgain() {
    var region = FakeRegion.of(1, "a1", "a2", "a3");
    region.outdated = true;
    assertEquals(List.of("a4"), region.add("a4", 1, 0).settle().status().behind());
    region.outdated = false;
    assertTrue(region.settle().status().places("a4"));
  }
}
