package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The fault tolerance of a scope that has more than one group. */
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

  @Test
  void quorumOfAGroupOnOtherNodesCounts() {
    // Only c reports this group, as its only voter. Here its blobs are placed in the whole region.
    var status = statusWith(new GroupDirectory.Group("zone/zc", new Scope.Region(), Set.of("c")));
    assertEquals(List.of("the index would have no quorum"), new StopCheck(status, false).node("c"));
    assertEquals(OK, new StopCheck(status, false).node("b"));
  }
}
