package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.census.Holding.State;
import coffer.node.cluster.report.Recency;
import coffer.node.cluster.report.RecentReports;
import coffer.node.cluster.report.ScopeReports;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.SlotTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The health of blobs under a layout. */
final class BlobHealthTest {
  private static final Scope REGION = new Scope.Region();

  private final ReportingNodes cluster = new ReportingNodes();

  private record Alone(Member self) implements Members {
    @Override
    public List<Member> all() {
      return List.of(self);
    }
  }

  @BeforeEach
  void place() {
    layout(1, "a", "b", "c");
  }

  private void layout(long version, String... nodes) {
    var table = SlotTable.of(nodes.length, (_, slot) -> nodes[slot]);
    cluster.layouts.put(REGION, new Layout(version, table, Optional.empty()));
  }

  private boolean isWhole() {
    return new ScopeReports(REGION, cluster.reports()).isWhole();
  }

  @Test
  void aConversionIsHealthyUntilANodeLacksMoreThanItExplains() {
    cluster.node("b").missing = 120;
    cluster.counted(Map.of(State.MOVING, 40L), Map.of("b", 120L), false);
    assertEquals(List.of("BLOBS_MOVING 40"), cluster.conditions());
    assertTrue(cluster.status().healthy());
    assertEquals(40, cluster.status().underReplicated());
    assertTrue(StatusPage.text(cluster.status()).contains("too few copies or shards: 0\n"));

    cluster.node("b").missing = 123;
    assertEquals(List.of("BLOBS_MISPLACED 3", "BLOBS_MOVING 40"), cluster.conditions());
    assertFalse(cluster.status().healthy());
    assertTrue(StatusPage.text(cluster.status()).contains("Up to 3 blobs"), "they may be shards");
  }

  @Test
  void aJoiningNodeThatKnowsOnlyItselfHasNoNumbers() {
    cluster.layouts.clear();
    var view = ClusterView.hashed(new Alone(cluster.map().members().getFirst()));
    var own = cluster.reports().of(view.self()).orElseThrow();
    assertEquals(
        BlobCounts.UNKNOWN,
        new BlobHealth(
                new RecentReports(view, () -> false, () -> 0)
                    .of(Map.of(own.id(), own), Recency.NONE))
            .counts());
    assertEquals(
        new BlobCounts(0L, 0L, 0L, 0L, 0L),
        new BlobHealth(
                new RecentReports(view, () -> true, () -> 0)
                    .of(Map.of(own.id(), own), Recency.NONE))
            .counts(),
        "a cluster of one node");
  }

  @Test
  void theCountOfAJoiningNodeThatHearsNobodyIsIgnored() {
    cluster.node("a").state = Member.State.JOINING;
    cluster.node("b").down = true;
    cluster.node("c").down = true;
    cluster.counted(0, 0, 0, Map.of());
    assertEquals(BlobCounts.UNKNOWN, cluster.status().blobs());
  }

  @Test
  void aCountEndsWithItsLayoutAndWithADrive() {
    cluster.node("b").missing = 1;
    cluster.counted(Map.of(State.MOVING, 1L), Map.of("b", 1L), false);
    cluster.node("c").drivesAbsent = 1;
    assertEquals(BlobCounts.UNKNOWN, cluster.status().blobs());
    cluster.node("c").drivesAbsent = 0;
    assertTrue(cluster.status().healthy());
    layout(2, "b", "c", "a");
    assertEquals(BlobCounts.UNKNOWN, cluster.status().blobs());
  }

  @Test
  void nothingIsKnownWhileANodeHasAnotherLayout() {
    cluster.node("b").map = Optional.of(cluster.map());
    assertTrue(cluster.status().healthy());
    layout(2, "b", "c", "a");
    cluster.counted(Map.of(), Map.of(), false);
    assertEquals(List.of("BLOBS_UNKNOWN 1"), cluster.conditions());
    assertEquals(BlobCounts.UNKNOWN, cluster.status().blobs());
    assertTrue(cluster.status().conditions().getFirst().summary().contains("zb/b"));
  }

  @Test
  void anEstimateDoesNotSayThatNothingIsLost() {
    cluster.node("b").missing = 9;
    cluster.counted(Map.of(State.DEGRADED, 7L, State.AT_RISK, 2L), Map.of("b", 9L), true);
    assertEquals(
        List.of("BLOBS_AT_RISK 2", "BLOBS_DEGRADED 9", "BLOBS_UNKNOWN 1"), cluster.conditions());
    assertEquals(new BlobCounts(9L, null, null, 2L, 0L), cluster.status().blobs());
  }

  @Test
  void aNodeThatIsOutMattersWhileItHasSlots() {
    cluster.node("c").down = true;
    cluster.out.add("c");
    assertFalse(isWhole());
    layout(2, "a", "b", "a");
    assertTrue(isWhole());
    layout(3, "a", "b");
    assertFalse(isWhole(), "three nodes call for three copies");
    layout(4, "a", "b", "removed");
    assertFalse(isWhole());
    cluster.layouts.clear();
    assertFalse(isWhole(), "the hash has two nodes left");
  }
}
