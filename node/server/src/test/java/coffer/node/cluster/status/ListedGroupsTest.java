package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.census.BlobCensus;
import coffer.node.cluster.census.Holding;
import coffer.node.cluster.report.CensusDuties;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.ScopeReports;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Tolerance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The fault tolerance and the census of a scope that has more than one group. */
final class ListedGroupsTest {
  private static final List<String> OK = List.of();

  private final ReportingNodes cluster = new ReportingNodes();

  private ClusterStatus statusWith(GroupDirectory.Group... more) {
    cluster.moreGroups.addAll(List.of(more));
    return cluster.status();
  }

  @Test
  void groupThatNobodyReportsForbidsEveryStop() {
    assertEquals(OK, new StopCheck(statusWith(), false).node("b"));
    var status = statusWith(new GroupDirectory.Group("objects", new Scope.Region(), Set.of("c")));
    assertEquals(Tolerance.NONE, status.canFail().now());
    var objection = List.of("no node reports the group objects of the index");
    for (var node : ReportingNodes.IDS) {
      assertEquals(objection, new StopCheck(status, false).node(node));
      assertEquals(objection, new StopCheck(status, false).zone("z" + node));
    }
  }

  /** Only b and c hold it, c leads, and a lacks a piece. */
  private void addObjects() {
    cluster.moreGroups.add(
        new GroupDirectory.Group("objects", new Scope.Region(), Set.of("b", "c")));
    var replica = new NodeReport.Group("objects", "c", 9, List.of("b", "c"), List.of());
    cluster.node("b").moreReplicas = List.of(replica);
    cluster.node("c").moreReplicas = List.of(replica);
    cluster.node("a").missing = 1;
  }

  private List<String> counters(String group) {
    return ReportingNodes.IDS.stream()
        .filter(id -> CensusDuties.of(id, group, cluster.reports(), Optional.empty()).isPresent())
        .toList();
  }

  @Test
  void eachGroupIsCountedByANodeWithItsRows() {
    addObjects();
    assertEquals(List.of("a"), counters("region"));
    assertEquals(List.of("c"), counters("objects"));
    assertEquals(List.of(), counters("unlisted"));
    cluster.node("c").down = true;
    assertEquals(List.of("b"), counters("objects"));
    cluster.node("b").down = true;
    assertEquals(List.of(), counters("objects"));
  }

  @Test
  void blobsAreUnknownUntilEveryGroupIsCounted() {
    addObjects();
    cluster.counted(2, 0, 0, Map.of("a", 2L));
    assertEquals(BlobCounts.UNKNOWN, cluster.status().blobs());
    assertEquals(Optional.empty(), new BlobHealth(cluster.reports()).margin(new Scope.Region()));

    var basis = new ScopeReports(new Scope.Region(), cluster.reports()).basis();
    var states = Map.of(Holding.State.DEGRADED, 3L, Holding.State.LOST, 1L);
    cluster.node("c").censuses =
        List.of(new BlobCensus("objects", basis, 9, states, Map.of(), false, Margin.atMost(0), 0));
    var health = new BlobHealth(cluster.reports());
    assertEquals(new BlobCounts(5L, 0L, 1L, 0L, 0L), health.counts());
    assertEquals(1, health.unreadable(new Scope.Region()));
    assertEquals(0, health.margin(new Scope.Region()).orElseThrow().pieces());
  }

  @Test
  void quorumOfAGroupOnOtherNodesCounts() {
    // Only c reports this group, as its only voter. Here its blobs are placed in the whole region.
    var status = statusWith(new GroupDirectory.Group("zone/zc", new Scope.Region(), Set.of("c")));
    assertEquals(List.of("the index would have no quorum"), new StopCheck(status, false).node("c"));
    assertEquals(OK, new StopCheck(status, false).node("b"));
  }
}
