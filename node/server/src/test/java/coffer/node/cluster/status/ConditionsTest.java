package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.report.Activity;
import coffer.node.cluster.report.Background;
import coffer.node.cluster.report.CensusDuties;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.tolerance.Safeguards;
import coffer.node.folder.mirror.MirrorStatus;
import coffer.node.peer.Member;
import coffer.node.peer.level.Levels;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.route.WireJson;
import coffer.node.peer.tls.CertificateState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The health that follows from the reports of nodes. */
final class ConditionsTest {
  private static final Scope REGION = new Scope.Region();

  private final ReportingNodes cluster = new ReportingNodes();

  private List<String> counters() {
    return ReportingNodes.IDS.stream()
        .filter(
            id -> CensusDuties.of(id, REGION.id(), cluster.reports(), Optional.empty()).isPresent())
        .toList();
  }

  @Test
  void healthyClusterCountsNothing() {
    assertEquals(List.of(), cluster.conditions());
    assertTrue(cluster.status().healthy());
    assertEquals(new BlobCounts(0L, 0L, 0L, 0L, 0L), cluster.status().blobs());
    assertEquals(List.of(), counters());
  }

  @Test
  void backgroundWorkIsShownAndALateScrubStopsNoUpgrade() {
    var work =
        List.of(
            new Activity("repair", 18, 8400L, 3L << 19, 190L),
            new Activity("list-build", null, null, null, null));
    cluster.node("b").background = new Background(work, true);
    assertEquals(List.of("SCRUB_BEHIND 1"), cluster.conditions());
    assertTrue(cluster.status().healthy());
    var json = WireJson.text(cluster.status()).getBytes(StandardCharsets.UTF_8);
    var text = StatusPage.text(WireJson.parse(json, ClusterStatus.class));
    assertTrue(
        text.contains(
            " b\n    repair: 18 %, 190 blobs done, 1.5 MiB/s, about 2 h 20 min left\n"
                + "    list-build: in progress\n"),
        text);
  }

  @Test
  void nodeBelowTheFeatureLevelIsAConditionOnlyOnceThatHasRisen() {
    assertTrue(StatusPage.text(cluster.status()).contains("  feature level 6\n"));
    cluster.levels = new Levels(5, Map.of("a", 6, "b", 5, "c", 6));
    assertEquals(List.of(), cluster.conditions());
    assertTrue(StatusPage.text(cluster.status()).contains("level 5 of 6, held back by zb/b\n"));
    cluster.levels = new Levels(6, cluster.levels.members());
    assertEquals(List.of("NODES_BELOW_LEVEL 1"), cluster.conditions());
  }

  @Test
  void certificatesOfAllNodesCount() {
    cluster.node("a").certificate = new CertificateState(true, true, false);
    cluster.node("b").certificate = new CertificateState(true, false, true);
    assertEquals(
        List.of("CERTIFICATE_EXPIRED 1", "CERTIFICATE_REFUSED 2", "CERTIFICATE_EXPIRING 1"),
        cluster.conditions());
  }

  @Test
  void blobsAreUnknownUntilCountedWithoutTheDeadNode() {
    cluster.counted(0, 0, 0, Map.of());
    cluster.node("c").down = true;
    assertEquals(List.of("ZONE_DOWN 1", "NODES_DOWN 1", "BLOBS_UNKNOWN 2"), cluster.conditions());
    assertEquals(BlobCounts.UNKNOWN, cluster.status().blobs());
    assertTrue(StatusPage.text(cluster.status()).contains("too few copies or shards: unknown\n"));
    assertTrue(WireJson.text(cluster.status()).contains("\"lost\":null"));
    assertEquals(List.of("a"), counters());

    cluster.counted(18, 0, 0, Map.of("c", 18L));
    assertEquals(
        List.of("ZONE_DOWN 1", "NODES_DOWN 1", "BLOBS_DEGRADED 18", "BLOBS_UNKNOWN 1"),
        cluster.conditions());
    assertEquals(18, cluster.status().underReplicated());
    assertEquals(18, cluster.status().nodes().getLast().missingRuns());
  }

  @Test
  void blobsAreCountedWhileTheThirdNodeIsJoining() {
    cluster.node("c").state = Member.State.JOINING;
    assertEquals(BlobCounts.UNKNOWN, cluster.status().blobs());
    assertEquals(List.of("a"), counters());
    cluster.counted(18, 0, 0, Map.of());
    assertEquals(List.of("BLOBS_DEGRADED 18", "NODES_JOINING 1"), cluster.conditions());
  }

  @Test
  void lostBlobsCountOnceAndNotForEachCopy() {
    for (var node : cluster.nodes.values()) {
      node.missing = 5;
      node.damaged = 5;
    }
    cluster.counted(0, 0, 5, Map.of("a", 5L, "b", 5L, "c", 5L));
    assertEquals(List.of("BLOBS_LOST 5", "COPIES_DAMAGED 15"), cluster.conditions());
    assertEquals(5, cluster.status().underReplicated());
  }

  @Test
  void copiesThatANodeLacksOutweighAnOlderCount() {
    cluster.counted(0, 0, 0, Map.of());
    cluster.node("b").missing = 3;
    assertEquals(List.of("BLOBS_MISPLACED 3"), cluster.conditions());
  }

  @Test
  void lostQuorumNamesRecoveryAndNoDeadLeader() {
    cluster.node("a").down = true;
    cluster.node("b").down = true;
    var status = cluster.status();
    assertEquals("", status.groups().getFirst().leader(), "c still names a");
    assertEquals("QUORUM_LOST", status.conditions().getFirst().name());
    assertTrue(status.conditions().getFirst().summary().contains("region (1 of 3)"));
    assertTrue(status.conditions().getFirst().next().contains("coffer recover"));
    assertEquals(List.of("c"), counters());
  }

  @Test
  void electionIsNoLostQuorum() {
    cluster.nodes.values().forEach(node -> node.leader = "");
    assertEquals(List.of("NO_LEADER 1"), cluster.conditions());
  }

  @Test
  void blobsOfAZoneThatIsDownAreUnknown() {
    cluster.node("c").down = true;
    cluster.counted(2, 0, 0, Map.of("c", 2L));
    assertEquals(
        HealthCondition.Severity.WARNING, cluster.status().conditions().getFirst().severity());
    assertEquals(
        new BlobCounts(2L, null, null, 0L, 0L), cluster.status().blobs(), "it may have got some");
    cluster.emptyGroups.remove("zone/zc");
    assertEquals(
        HealthCondition.Severity.ERROR, cluster.status().conditions().getFirst().severity());
    assertEquals(
        List.of("ZONE_DOWN 1", "NODES_DOWN 1", "BLOBS_DEGRADED 2", "BLOBS_UNKNOWN 1"),
        cluster.conditions());
    assertEquals(new BlobCounts(2L, null, null, 0L, 0L), cluster.status().blobs());
  }

  @Test
  void replicaThatIsBehindDoesNotCount() {
    cluster.node("a").indexRepairing = true;
    cluster.node("b").applied = 3;
    cluster.node("b").compared = false;
    assertEquals(List.of("c"), counters());
    assertTrue(cluster.conditions().contains("REPLICAS_BEHIND 1"));
    cluster.nodes.values().forEach(node -> node.applied = 0);
    assertEquals(List.of("b"), counters(), "nothing was ever written");
  }

  @Test
  void notesDoNotHoldUpAnUpgrade() {

    cluster.node("b").day = Duration.ofSeconds(10);
    cluster.node("c").quarantined = 4;
    assertEquals(List.of("LIFECYCLE_DAY_SHORTENED 1", "BLOBS_QUARANTINED 4"), cluster.conditions());
    assertTrue(cluster.status().healthy());
    assertTrue(StatusPage.text(cluster.status()).contains("lasts 10 s on zb/b"));
  }

  @Test
  void strictNodesAreNamedAndSoAreThoseThatDiffer() {
    cluster.node("a").strict = true;
    cluster.node("b").strict = true;
    assertEquals(List.of("STRICT_MODE_MIXED 2"), cluster.conditions());
    assertTrue(StatusPage.text(cluster.status()).contains("and off for zc/c"));
    assertTrue(cluster.status().healthy(), "a rolling restart must be able to change the mode");

    cluster.node("c").down = true;
    assertTrue(cluster.conditions().contains("STRICT_MODE 2"));
    cluster.node("c").down = false;
    cluster.node("c").strict = true;
    assertEquals(List.of("STRICT_MODE 3"), cluster.conditions());
  }

  @Test
  void troubleOfOneNodeIsAReason() {
    cluster.node("a").full = true;
    cluster.node("b").indexDamaged = true;
    cluster.node("c").sweepPaused = true;
    cluster.node("c").quarantined = 258;
    assertEquals(
        List.of("INDEX_DAMAGED 1", "DISK_FULL 1", "SWEEP_PAUSED 258"), cluster.conditions());
    var text = StatusPage.text(cluster.status());
    assertTrue(text.contains("ERROR   DISK_FULL: The disk is full on za/a"), text);
    assertTrue(text.endsWith("\nNOT HEALTHY\n"), text);
  }

  @Test
  void nodeThatHasNotComparedIsAReason() {
    cluster.node("b").compared = false;
    cluster.counted(0, 0, 0, Map.of());
    assertEquals(List.of("BLOBS_UNKNOWN 1"), cluster.conditions());
    assertFalse(cluster.status().healthy());
  }

  @Test
  void statusSurvivesJson() {
    cluster.node("c").down = true;
    cluster.counted(1, 2, 0, Map.of("c", 3L));
    var report = cluster.reports().byNode().get("a");
    assertEquals(report, again(Objects.requireNonNull(report), NodeReport.class));
    assertEquals(cluster.status(), again(cluster.status(), ClusterStatus.class));
  }

  private static <T> T again(T value, Class<T> type) {
    return WireJson.parse(WireJson.bytes(value), type);
  }

  @Test
  void manualListsEveryCondition() throws IOException {
    var page = Path.of(System.getProperty("coffer.checkout"), "docs/reference/health.md");
    var lines = Files.readAllLines(page);
    for (var kind : ConditionKind.values()) {
      assertTrue(
          lines.stream()
              .anyMatch(
                  line -> line.contains("`" + kind + "`") && line.contains("| " + kind.severity())),
          kind.name());
    }
  }

  @Test
  void violatedInvariantIsAnErrorThatNamesIt() {
    cluster.node("b").background = new Background(List.of(), false, List.of("MOVE_KEEPS_PIECE"));
    assertEquals(List.of("INVARIANT_VIOLATED 1"), cluster.conditions());
    assertFalse(cluster.status().healthy());
    assertTrue(StatusPage.text(cluster.status()).contains(": MOVE_KEEPS_PIECE."));
  }

  @Test
  void nodeThatOnlyReadsDoesNotAdviseDeletes() {
    cluster.node("a").full = true;
    assertTrue(StatusPage.text(cluster.status()).contains("Delete objects"));
    cluster.readOnly = true;
    var text = StatusPage.text(cluster.status());
    assertTrue(text.contains("DISK_FULL") && text.contains("STORE_READ_ONLY"), text);
    assertFalse(text.contains("Delete objects"), text);
  }

  @Test
  void twoHistoriesSilenceAllAdviceAboutTheStore() {
    cluster.node("a").full = true;
    cluster.services = new ServiceFacts(true, SecretsStanding.SAFE, Optional.empty(), List.of());
    assertEquals(List.of("DISK_FULL 1", "STORE_PAUSED 1"), cluster.conditions());
    var diverged = new MirrorStatus(false, true, 1, List.of(), 0, true);
    cluster.safeguards = new Safeguards(0, Optional.of(diverged), false);
    assertEquals(List.of("HISTORIES_DIVERGED 1"), cluster.conditions());
    assertFalse(cluster.status().healthy());
  }
}
