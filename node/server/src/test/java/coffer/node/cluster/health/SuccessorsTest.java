package coffer.node.cluster.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.health.Successors.Voter;
import coffer.node.cluster.report.NodeProgress;
import coffer.node.cluster.status.ReportingNodes;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Five nodes, of which c, d and e are index nodes, and c leads them. */
final class SuccessorsTest {
  private static final List<String> IDS = List.of("a", "b", "c", "d", "e");
  private static final List<String> NONE = List.of();

  private final ReportingNodes cluster = new ReportingNodes(IDS);

  @BeforeEach
  void listTheGroup() {
    cluster.moreGroups.add(
        new GroupDirectory.Group("objects", new Scope.Region(), Set.of("c", "d", "e")));
    IDS.forEach(id -> report(id, NONE, NONE));
  }

  private void report(String id, List<String> groupsBehind, List<String> unlinked) {
    cluster.node(id).progress = new NodeProgress(false, false, false, groupsBehind, unlinked, null);
  }

  private String better(List<String> unlinked, boolean lacksKeys) {
    return Successors.better(
            "objects", cluster.reports(), unlinked, lacksKeys, 3, List.of("d", "e"))
        .orElse("none");
  }

  @Test
  void leaderWithoutRecentKeysGivesWayToAVoterThatHasThem() {
    assertEquals("none", better(NONE, false));
    report("d", List.of("region"), NONE);
    assertEquals("e", better(NONE, true));
    report("e", NONE, List.of("a", "b"));
    assertEquals("e", better(NONE, true), "some nodes can write through it");
  }

  @Test
  void leaderWithoutRecentKeysStaysIfNoVoterCanDoBetter() {
    report("d", List.of("region"), NONE);
    report("e", List.of("objects"), NONE);
    assertEquals("none", better(NONE, true));
    report("e", NONE, NONE);
    cluster.node("e").full = true;
    assertEquals("none", better(NONE, true));
  }

  @Test
  void leaderThatStorageNodesCannotCallGivesWay() {
    var cut = List.of("a");
    report("d", NONE, cut);
    assertEquals("e", better(cut, false));
    report("e", NONE, cut);
    assertEquals("none", better(cut, false), "a is dead");
  }

  private static String among(int voters, long brokenLinks, Voter... others) {
    return Successors.betterLeader(voters, brokenLinks, List.of(others)).orElse("none");
  }

  @Test
  void partialPartitionMovesTheLeadToTheNodeThatReachesAll() {
    assertEquals("b", among(3, 1, new Voter("b", true, Optional.of(0L))));
    assertEquals("none", among(3, 1, new Voter("b", true, Optional.of(1L))), "c is dead");
    assertEquals("none", among(3, 1, new Voter("b", true, Optional.empty())), "b is slow");
  }

  @Test
  void votersThatOnlyRaftReachesTakeOverIfTheyAreAMajority() {
    var b = new Voter("b", false, Optional.empty());
    var c = new Voter("c", false, Optional.empty());
    assertEquals("b", among(3, 2, b, c));
    assertEquals("none", among(3, 2, b));
    assertEquals("none", among(5, 2, b, c));
  }
}
