package coffer.node.index.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.peer.Member.State;
import coffer.node.peer.SuccessorIds;
import coffer.store.Failure;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MemberDecisionsTest {
  private final MapView view = new MapView();

  private static Member member(String node, String zone, int port) {
    return new Member(node, zone, "10.0.0.1", port, "peer-" + node, State.ACTIVE, "http://x");
  }

  private String announce(String node, String zone, int port) {
    return view.apply(MemberDecisions.announce(view, member(node, zone, port)));
  }

  private List<String> nodes() {
    return MemberDecisions.all(view).stream().map(Member::nodeId).toList();
  }

  @Test
  void firstNodeOfZoneFoundsGroup() {
    assertEquals("a", announce("a", "zone1-az1", 1));
    assertEquals("a", announce("b", "zone1-az1", 4));
    assertEquals("c", announce("c", "zone2-az1", 7));
    assertEquals(List.of("a", "b", "c"), nodes());
    assertTrue(
        MemberDecisions.announce(view, member("b", "zone1-az1", 4)).changes().isEmpty(),
        "nothing new");
  }

  @Test
  void nodeReplacesPredecessorAtSameAddress() {
    announce("a", "zone1-az1", 1);
    announce("b", "zone1-az1", 4);
    assertEquals("a", announce("c", "zone1-az1", 1), "b has the group still");
    assertEquals(List.of("b", "c"), nodes());
  }

  @Test
  void memberAtAnothersAddressReplacesNobody() {
    announce("a", "zone1-az1", 1);
    announce("b", "zone1-az1", 4);
    announce("a", "zone1-az1", 4);
    assertEquals(List.of("a", "b"), nodes());
    announce("c", "zone1-az1", 4);
    assertEquals(List.of("a", "b", "c"), nodes(), "nothing tells which of the two is lost");
  }

  @Test
  void successorReplacesTheOwnerOfItsDrivesAtAnyAddress() {
    var lost = "a".repeat(32);
    var heir = SuccessorIds.successorOf(lost);
    announce(lost, "zone1-az1", 1);
    announce("b", "zone2-az1", 4);
    assertEquals(heir, announce(heir, "zone1-az1", 4));
    assertEquals(List.of(heir, "b"), nodes());
  }

  @Test
  void replacedFounderPassesOnItsRole() {
    announce("a", "zone1-az1", 1);
    assertEquals("b", announce("b", "zone1-az1", 1));
    assertEquals("c", announce("c", "zone2-az1", 1));
    assertEquals(List.of("c"), nodes());
    assertEquals(Optional.empty(), MemberDecisions.founder(view, "zone1-az1"));
  }

  @Test
  void emptiedZoneIsFoundedAnewWhoeverLeftLast() {
    announce("a", "zone1-az1", 1);
    announce("b", "zone1-az1", 4);
    view.apply(MemberDecisions.remove(view, "a", false));
    view.apply(MemberDecisions.remove(view, "b", false));
    assertEquals("c", announce("c", "zone1-az1", 7));
  }

  @Test
  void joiningNodeBecomesActive() {
    var starting = member("a", "zone1-az1", 1).in(State.JOINING);
    view.apply(MemberDecisions.announce(view, starting));
    assertEquals(State.JOINING, MemberDecisions.all(view).getFirst().state());
    announce("a", "zone1-az1", 1);
    assertEquals(State.ACTIVE, MemberDecisions.all(view).getFirst().state());
  }

  @Test
  void leavingNodeStaysLeaving() {
    announce("a", "zone1-az1", 1);
    assertTrue(view.apply(MemberDecisions.leave(view, "a")));
    announce("a", "zone1-az1", 4);
    var left = MemberDecisions.find(view, "a").orElseThrow();
    assertEquals(State.LEAVING, left.state());
    assertEquals(4, left.port());
    assertTrue(view.apply(MemberDecisions.remove(view, "a", false)));
    assertEquals(List.of(), nodes());
    assertEquals(false, view.apply(MemberDecisions.remove(view, "a", false)));
    assertEquals(false, view.apply(MemberDecisions.leave(view, "a")));
    assertEquals("b", announce("b", "zone1-az1", 7));
  }

  @Test
  void cancellingAndFinishingADecommissionExcludeEachOther() {
    announce("a", "zone1-az1", 1);
    view.apply(MemberDecisions.leave(view, "a"));
    assertTrue(view.apply(MemberDecisions.stay(view, "a")));
    assertEquals(false, view.apply(MemberDecisions.remove(view, "a", true)));
    assertEquals(State.ACTIVE, MemberDecisions.find(view, "a").orElseThrow().state());

    view.apply(MemberDecisions.leave(view, "a"));
    assertTrue(view.apply(MemberDecisions.remove(view, "a", true)));
    assertEquals(false, view.apply(MemberDecisions.stay(view, "a")));
    assertEquals(List.of(), nodes());
  }

  @Test
  void zoneChangeAndInvalidDescriptionsAreRejected() {
    announce("a", "zone1-az1", 1);
    MapView.assertRefused(Failure.INVALID_REQUEST, () -> announce("a", "zone2-az1", 1));
    MapView.assertRefused(Failure.INVALID_REQUEST, () -> announce("b", "zone1-az1", 65_534));
    MapView.assertRefused(Failure.INVALID_REQUEST, () -> announce("b/c", "zone1-az1", 5));
  }
}
