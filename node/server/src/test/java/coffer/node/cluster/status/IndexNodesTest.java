package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.Readiness;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ChosenGroup.Phase;
import coffer.node.peer.placement.ChosenGroup.State;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Five nodes that vote in the region, of which c, d and e are index nodes, and c leads them. */
final class IndexNodesTest {
  private static final List<String> HOLDERS = List.of("c", "d", "e");
  private static final List<String> NO_QUORUM = List.of("the index would have no quorum");

  private final ReportingNodes cluster = new ReportingNodes(List.of("a", "b", "c", "d", "e"));
  private ChosenGroup group =
      ChosenGroup.planned("objects", new Scope.Region(), Set.copyOf(HOLDERS)).with(State.READY);

  @BeforeEach
  void listTheGroup() {
    HOLDERS.forEach(id -> seat(id, Phase.HOLDING));
    cluster.moreGroups.add(
        new GroupDirectory.Group("objects", new Scope.Region(), Set.copyOf(HOLDERS)));
    ledBy("c");
  }

  private void seat(String id, Phase phase) {
    group = group.with(cluster.map().member(id).orElseThrow(), phase);
  }

  private void ledBy(String leader) {
    var replica = new NodeReport.Group("objects", leader, 9, HOLDERS, List.of());
    HOLDERS.forEach(id -> cluster.node(id).moreReplicas = List.of(replica));
  }

  private ChosenGroups row() {
    return ChosenGroups.NONE.with(group);
  }

  private IndexNodes shown() {
    return IndexNodes.of(row(), cluster.status());
  }

  private List<String> conditions() {
    cluster.indexNodes = row();
    return cluster.status().conditions().stream().map(HealthCondition::name).toList();
  }

  private void assertShows(String part) {
    assertTrue(shown().text().contains(part), shown().text());
  }

  @Test
  void clusterWithoutThemIsSettled() {
    var none = IndexNodes.of(ChosenGroups.NONE, cluster.status());
    assertEquals(IndexNodes.State.OFF, none.state());
    assertTrue(none.settled());
  }

  @Test
  void theirQuorumLimitsWhatMayStop() {
    assertTrue(shown().settled());
    assertEquals(List.of(), conditions());
    assertEquals(1, cluster.status().canFail().now().nodes());
    assertEquals(List.of(), new StopCheck(cluster.status(), false).node("d"));

    cluster.node("e").down = true;
    assertEquals(NO_QUORUM, new StopCheck(cluster.status(), false).node("d"));
    assertEquals(NO_QUORUM, new StopCheck(cluster.status(), false).zone("zc"));
    assertEquals(1, cluster.status().canFail().target().nodes());
  }

  @Test
  void withoutTheirQuorumNoProbePasses() {
    assertTrue(StoreProbes.readable(cluster.status()));
    ledBy("");
    assertEquals("the index has no leader", cluster.status().canFail().limit());
    cluster.node("c").down = true;
    cluster.node("d").down = true;
    assertTrue(conditions().contains("INDEX_NODES_UNAVAILABLE"));
    assertFalse(StoreProbes.readable(cluster.status()));
    assertFalse(shown().settled());
    assertShows("no leader");

    cluster.node("e").down = true;
    assertTrue(conditions().contains("INDEX_NODES_UNAVAILABLE"));
    assertFalse(shown().settled());
  }

  @Test
  void storageNodeThatCannotCallTheirLeaderIsCutOff() {
    assertFalse(Readiness.isCutOff("b", cluster.reports(), _ -> true));
    assertTrue(Readiness.isCutOff("b", cluster.reports(), id -> !id.equals("c")));
  }

  @Test
  void groupThatIsFormingRaisesNoError() {
    cluster.moreGroups.clear();
    ledBy("");
    group = group.with(State.FORMING);
    seat("e", Phase.FILLING);
    assertEquals(List.of("INDEX_NODES_CHANGING"), conditions());
    assertShows("coffer index cancel");
  }

  @Test
  void moveIsShownUntilTheFormerNodeHasDeletedItsReplica() {
    group = group.choosing(Set.of("b", "c", "d"));
    seat("b", Phase.OPENING);
    assertEquals(List.of("INDEX_NODES_CHANGING"), conditions());
    assertShows("has to restart, to open a replica\n");
    assertShows("holds the index until it is replaced");
    cluster.node("a").down = true;
    cluster.node("e").down = true;
    assertShows("to open a replica, but ");
    cluster.node("a").down = false;
    cluster.node("e").down = false;

    seat("b", Phase.HOLDING);
    seat("e", Phase.CLOSING);
    assertFalse(shown().settled());
    group = group.withoutSeat("e");
    assertTrue(shown().settled());
  }

  @Test
  void nobodyWaitsForADeadNodeToDeleteItsReplica() {
    group = group.choosing(Set.of("b", "c", "d"));
    seat("b", Phase.HOLDING);
    cluster.node("e").down = true;
    assertFalse(shown().settled());
    seat("e", Phase.CLOSING);
    assertTrue(shown().settled());
    assertFalse(IndexNodes.of(row().withRestarting(Optional.of("e")), cluster.status()).settled());
  }

  @Test
  void removedIndexNodeIsMissed() {
    group = group.choosing(Set.of("c", "d")).withoutSeat("e");
    assertEquals(List.of("INDEX_NODES_MISSING"), conditions());
  }
}
