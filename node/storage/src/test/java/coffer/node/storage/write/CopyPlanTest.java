package coffer.node.storage.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.SlotTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CopyPlanTest {
  private static final Scope REGION = new Scope.Region();
  private static final String BLOB = "04" + "5".repeat(30);

  /** Nodes 0 to 5, in the zones 0, 1, 2, 0, 1, 2. */
  private static final List<Member> NODES =
      IntStream.range(0, 6)
          .mapToObj(at -> new Member(id(at), "zone" + at % 3, "h", 1, "r", Member.State.ACTIVE, ""))
          .toList();

  private static String id(int node) {
    return "%032x".formatted(node);
  }

  private static CopyPlan plan(List<Member> members, int... row) {
    var table = SlotTable.of(row.length, (_, slot) -> id(row[slot]));
    var layouts = Map.of(REGION, new Layout(1, table, Optional.empty()));
    return CopyPlan.of(new ClusterMap(members, Set.of(), layouts), REGION, BLOB, 0);
  }

  private static List<Member> nodes(int... numbers) {
    return IntStream.of(numbers).mapToObj(NODES::get).toList();
  }

  @Test
  void copiesGoToTheirSlotsOrToAStandInOfTheSameZone() {
    var plan = plan(NODES, 3, 1, 5);
    assertEquals(nodes(3, 1, 5), plan.targets());
    assertEquals(nodes(3, 5, 4), plan.among(node -> !node.equals(NODES.get(1))).targets());
    assertTrue(plan.quorum().holds(nodes(3, 1)));
    assertFalse(plan.quorum().holds(nodes(3, 0)), "one zone");
  }

  @Test
  void targetsCanFormAQuorumWhicheverNodesAreAway() {
    // Zone 0 has enough nodes to stand in for both other zones.
    var members = new ArrayList<>(NODES);
    members.add(new Member(id(6), "zone0", "h", 1, "r", Member.State.ACTIVE, ""));
    var plan = plan(members, 0, 1, 2);
    for (int set = 0; set < 1 << members.size(); set++) {
      int usable = set;
      var now = plan.among(node -> (usable >> members.indexOf(node) & 1) == 1);
      assertTrue(now.quorum().holds(now.targets()), Integer.toBinaryString(usable));
    }
  }

  @Test
  void layoutThatIsBehindTheMembersGivesWayToTheHash() {
    var hashed = Placement.targets(REGION, BLOB, NODES);
    for (var row : new int[][] {{0, 0, 0}, {0, 1}, {0, 3, 1}, {0, 1, 9}}) {
      assertEquals(hashed, plan(NODES, row).targets());
    }
    var members = new ArrayList<>(NODES);
    members.set(0, NODES.getFirst().in(Member.State.LEAVING));
    assertEquals(Placement.targets(REGION, BLOB, members), plan(members, 0, 1, 2).targets());
  }

  @Test
  void nodesThatAreOutGetNothingButDoNotLowerTheQuorum() {
    var three = nodes(0, 1, 2);
    var plan = CopyPlan.of(new ClusterMap(NODES, Set.of(id(0), id(1)), Map.of()), REGION, BLOB, 0);
    assertTrue(plan.targets().containsAll(nodes(3, 4)));
    var few = CopyPlan.of(new ClusterMap(three, Set.of(id(0), id(1)), Map.of()), REGION, BLOB, 0);
    assertFalse(few.quorum().holds(nodes(2)));
  }

  @Test
  void drivesOfOneNodeDoNotCountAsTwoNodes() {
    var quorum = plan(nodes(0, 3), 0, 0, 3).quorum();
    assertFalse(quorum.holds(nodes(0, 0)));
    assertFalse(quorum.withoutDrive().withoutDrive().holds(nodes(0)));
    assertTrue(quorum.holds(nodes(0, 3)));
  }

  @Test
  void loneNodeNeedsTwoDrivesWhileItHasThem() {
    var plan = plan(nodes(0), 0, 0, 0);
    assertFalse(plan.limited(NODES.getFirst(), 2).quorum().holds(nodes(0)));
    assertEquals(nodes(0, 0), plan.limited(NODES.getFirst(), 2).targets());
    assertTrue(plan.limited(NODES.getFirst(), 1).quorum().holds(nodes(0)));
    assertFalse(plan.limited(NODES.getFirst(), 0).quorum().holds(List.of()));
  }
}
