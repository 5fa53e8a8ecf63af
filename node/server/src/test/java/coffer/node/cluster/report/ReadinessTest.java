package coffer.node.cluster.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ReportingNodes;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ReadinessTest {
  private final ReportingNodes cluster = new ReportingNodes();
  private long now;

  private boolean serves(String id) {
    return Readiness.serves(id, cluster.reports(), Set.of());
  }

  @Test
  void zoneThatIsCutOffIsReadyForItsBucketsAlone() {
    assertTrue(serves("c"));
    cluster.node("a").down = true;
    cluster.node("b").down = true;
    cluster.node("c").leader = "";
    assertFalse(serves("c"));
    cluster.emptyGroups.remove("zone/zc");
    assertTrue(serves("c"));
  }

  private boolean isCutOff(String id, String... reachable) {
    return Readiness.isCutOff(id, cluster.reports(), Set.of(reachable)::contains);
  }

  @Test
  void followerMustReachItsLeaderAndTheLeaderAnotherVoter() {
    assertFalse(isCutOff("c", "a"));
    assertTrue(isCutOff("c", "b", "c"));
    assertFalse(isCutOff("a", "b"));
    assertTrue(isCutOff("a", "a"));
  }

  @Test
  void ownZoneMakesUpForTheRegionOnlyIfNobodyKnowsItsLeader() {
    cluster.emptyGroups.remove("zone/zc");
    cluster.node("a").down = true;
    cluster.node("c").leader = "";
    assertTrue(isCutOff("c", "b"));

    cluster.node("b").down = true;
    assertFalse(isCutOff("c"));
  }

  @Test
  void statusSaysWhyNodesAreNotReady() {
    cluster.node("b").progress = NodeProgress.ofDisk(true, false);
    cluster.node("c").progress =
        new NodeProgress(false, false, true, List.of("region"), null, null);

    assertEquals(
        List.of("DISK_STALLED 1", "NODES_CUT_OFF 1", "REPLICAS_BEHIND 1"), cluster.conditions());
  }

  @Test
  void rolledBackNodeIsNotReady() {
    cluster.nodes.values().forEach(node -> node.rolledBack = List.of("c"));
    assertFalse(serves("c"));
    assertTrue(serves("b"));
    assertEquals(List.of("REPLICAS_ROLLED_BACK 1"), cluster.conditions());
  }

  @Test
  void bucketsOfAnotherZoneCount() {
    cluster.nodes.values().forEach(node -> node.leader = "");
    cluster.emptyGroups.remove("zone/zb");
    assertTrue(serves("c"));
  }

  @Test
  void listenerDoesNotTrustTheLeaderThatItRemembers() {
    cluster.voters = List.of("a", "b");
    cluster.node("b").down = true;
    cluster.node("a").leader = "";
    assertFalse(serves("c"));
    assertTrue(Readiness.serves("c", cluster.reports(), Set.of("a")), "until it has asked");
  }

  @Test
  void electionIsBridgedButTheStartIsNot() {
    var readiness = new Readiness(() -> now);
    assertFalse(readiness.ready(false));
    assertTrue(readiness.ready(true));
    now += Readiness.GRACE.toNanos() - 1;
    assertTrue(readiness.ready(false));
    now += 1;
    assertFalse(readiness.ready(false));
    assertTrue(readiness.ready(true));
  }
}
