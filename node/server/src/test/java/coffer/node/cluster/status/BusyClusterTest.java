package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.census.BlobCensus;
import coffer.node.cluster.report.CensusDuties;
import coffer.node.cluster.report.OverloadReport;
import coffer.node.cluster.report.OwnReport;
import coffer.node.cluster.report.Recency;
import coffer.node.cluster.report.RecentReports;
import coffer.node.cluster.report.ScopeReports;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Tolerance;
import coffer.node.peer.route.WireJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What is reported of a cluster that is sound, but slow or overloaded. */
final class BusyClusterTest {
  private static final Scope REGION = new Scope.Region();

  private final ReportingNodes cluster = new ReportingNodes();
  private long nanos;

  @Test
  void slowNodesLoseNoZoneQuorumOrCount() {
    cluster.recency = Recency.NONE.withSlow("b").withSlow("c");
    cluster.node("b").applied = 1;
    assertEquals(List.of("NODES_SLOW 2"), cluster.conditions());
    var status = cluster.status();
    assertFalse(status.healthy());
    assertEquals(new BlobCounts(0L, 0L, 0L, 0L, 0L), status.blobs());
    assertTrue(status.nodes().getLast().alive() && status.nodes().getLast().slow());
    assertTrue(StatusPage.text(status).contains(" slow "));
    assertEquals(Tolerance.NONE, status.canFail().now());
  }

  @Test
  void nodeThatIsLateHoldsUpTheStopOfAnother() {
    assertEquals(List.of(), new StopCheck(cluster.status(), false).node("b"));
    cluster.recency = new Recency(Set.of(), Set.of("c"), Set.of(), Set.of());
    assertEquals(List.of(), cluster.conditions());
    assertEquals(
        List.of("zc/c is slow to answer, and may have failed"),
        new StopCheck(cluster.status(), false).node("b"));
  }

  @Test
  void votersVouchForASlowLeader() {
    cluster.node("a").leader = "";
    assertEquals(List.of("NO_LEADER 1"), cluster.conditions());
    cluster.recency = Recency.NONE.withSlow("a");
    assertEquals(List.of("NODES_SLOW 1"), cluster.conditions());
  }

  @Test
  void quorumIsLostOnlyAfterAWhile() {
    cluster.node("a").down = true;
    cluster.node("b").down = true;
    cluster.recency = new Recency(Set.of(), Set.of(), Set.of("b"), Set.of());
    assertTrue(cluster.conditions().contains("NO_LEADER 1"));
    assertFalse(StatusPage.text(cluster.status()).contains("coffer recover"));
    cluster.recency = Recency.NONE;
    assertEquals("QUORUM_LOST 1", cluster.conditions().getFirst());
  }

  @Test
  void overloadIsShownAndIsHealthy() {
    cluster.node("b").overload = Optional.of(new OverloadReport("CPU", 12, 340));
    var json = WireJson.text(cluster.status()).getBytes(StandardCharsets.UTF_8);
    var status = WireJson.parse(json, ClusterStatus.class);
    assertEquals(List.of("OVERLOADED 1"), cluster.conditions());
    assertTrue(status.healthy());
    var text = StatusPage.text(status);
    assertTrue(text.contains("    overloaded: limited by CPU, 12 waiting, 340 refused\n"), text);
    assertTrue(text.contains("zb/b is limited by CPU."), text);
  }

  @Test
  void electionKeepsTheCountUntilTheNextLeaderHasOne() {
    cluster.node("c").missing = 3;
    cluster.counted(3, 0, 0, Map.of("c", 3L));
    var held = Optional.of(new ScopeReports(REGION, cluster.reports()).basis());
    cluster.nodes.values().forEach(node -> node.leader = "");
    cluster.node("b").applied++;
    assertTrue(counts("a", held));
    cluster.nodes.values().forEach(node -> node.leader = "b");
    assertTrue(counts("a", held) && counts("b", Optional.empty()));
    assertFalse(counts("c", Optional.empty()));
    assertEquals(List.of("BLOBS_DEGRADED 3"), cluster.conditions());

    cluster.node("a").applied = 1;
    assertFalse(counts("a", held), "its rows are too old");
    cluster.node("a").applied = cluster.node("b").applied;
    cluster.node("b").censuses = cluster.node("a").censuses;
    assertFalse(counts("a", held));
  }

  private boolean counts(String id, Optional<BlobCensus.Basis> held) {
    return CensusDuties.of(id, REGION.id(), cluster.reports(), held).isPresent();
  }

  @Test
  void missedWriteLeavesTheNumbersKnownWhileTheyAreCounted() {
    var recent = recentReports();
    status(recent);
    cluster.node("c").missing = 2;
    var status = status(recent);
    assertEquals(
        List.of("BLOBS_MISPLACED"),
        status.conditions().stream().map(HealthCondition::name).toList());
    assertEquals(0L, status.blobs().lost());
    assertNull(status.canFail().now());
    nanos += RecentReports.WHOLE_HOLDS.toNanos();
    assertEquals(BlobCounts.UNKNOWN, status(recent).blobs());
  }

  @Test
  void nodeInDoubtEndsWhatWasKnown() {
    var recent = recentReports();
    status(recent);
    cluster.node("c").compared = false;
    assertEquals(BlobCounts.UNKNOWN, status(recent).blobs());
    cluster.node("c").compared = true;
    cluster.node("c").missing = 2;
    assertEquals(BlobCounts.UNKNOWN, status(recent).blobs());
  }

  private RecentReports recentReports() {
    return new RecentReports(ClusterView.hashed(cluster.members()), () -> true, () -> nanos);
  }

  private ClusterStatus status(RecentReports recent) {
    var reports = recent.of(cluster.reports().byNode(), Recency.NONE);
    return ClusterStatus.of(reports, StoreFacts.of("c1", cluster.safeguards), ServiceFacts.NONE);
  }

  @Test
  void nobodyWaitsWhileTheOwnReportIsBuilt() {
    var tasks = new ArrayDeque<Runnable>();
    var own =
        new OwnReport(
            () -> Objects.requireNonNull(cluster.reports().byNode().get("a")),
            tasks::add,
            () -> nanos);
    cluster.node("a").missing = 1;
    var coming = own.fresh();
    assertSame(coming, own.fresh());
    nanos += Recency.SLOW_AFTER.toNanos();
    assertTrue(own.isStale());
    assertEquals(0, own.last().missingRuns());
    tasks.remove().run();
    assertEquals(1, coming.toCompletableFuture().join().missingRuns());
    assertFalse(own.isStale());
    assertTrue(tasks.isEmpty());
  }
}
