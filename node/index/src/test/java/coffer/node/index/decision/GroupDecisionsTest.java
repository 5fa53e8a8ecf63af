package coffer.node.index.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.row.ChosenGroupsCodec;
import coffer.node.index.row.LayoutCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.Member;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ChosenGroup.Phase;
import coffer.node.peer.placement.ChosenGroup.State;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import coffer.store.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

final class GroupDecisionsTest {
  private static final int LEVEL = FeatureLevel.OLDEST.number();
  private static final Scope REGION = new Scope.Region();

  private final MapView view = new MapView();

  private static Member node(String id) {
    return node(id, id.charAt(0), "peer-" + id);
  }

  private static Member node(String id, int port, String raftPeer) {
    return new Member(id, "zone1-az1", "10.0.0.1", port, raftPeer, Member.State.ACTIVE, "");
  }

  private void announce(Member node, int level) {
    view.apply(LevelDecisions.announce(view, node, Optional.of(level)));
  }

  private void cluster(int level) {
    List.of("a", "b", "c", "d").forEach(id -> announce(node(id), level));
    put(LayoutCodec.key(REGION));
  }

  private void put(byte[] key) {
    view.apply(BucketDecisions.done(new RowChanges().put(key, new byte[] {1})));
  }

  private ChosenGroups row() {
    return GroupDecisions.stored(view);
  }

  private ChosenGroup group() {
    return row().find(GroupDirectory.OBJECTS).orElseThrow();
  }

  private boolean store(ChosenGroups row) {
    return view.apply(GroupDecisions.store(view, ChosenGroupsCodec.encode(row.next())));
  }

  private void store(ChosenGroup group) {
    assertTrue(store(row().with(group)));
  }

  private void plan(String... ids) {
    store(ChosenGroup.planned(GroupDirectory.OBJECTS, REGION, Set.of(ids)));
  }

  /** Leaves only the last report of c to be made. */
  private void form() {
    cluster(LEVEL);
    plan("a", "b", "c");
    store(group().with(State.FORMING).with(node("a"), Phase.HOLDING));
    store(group().with(node("b"), Phase.HOLDING));
  }

  private void makeReady() {
    form();
    store(group().with(node("c"), Phase.HOLDING));
  }

  private static void assertRefused(String reason, Executable change) {
    var said = String.valueOf(assertThrows(StoreException.class, change).getMessage());
    assertTrue(said.contains(reason), said);
  }

  @Test
  void groupNeedsALayoutAndActiveMembers() {
    List.of("a", "b", "c").forEach(id -> announce(node(id), LEVEL));
    assertRefused("need a layout", () -> plan("a", "b", "c"));
    cluster(LEVEL);
    view.apply(MemberDecisions.leave(view, "d"));
    assertRefused("not an active member", () -> plan("a", "b", "d"));
    assertRefused("not an active member", () -> plan("a", "b", "x"));
    assertEquals(ChosenGroups.NONE, row());
  }

  @Test
  void nodeOfAnEarlierReleaseCannotJoinOrReturn() {
    cluster(LEVEL);
    plan("a", "b", "c");
    assertRefused("feature level", () -> announce(node("e"), LEVEL - 1));
    assertRefused("feature level", () -> announce(node("d"), LEVEL - 1));
  }

  @Test
  void changeOfAnOutdatedOrInvalidRowIsNotStored() {
    cluster(LEVEL);
    plan("a", "b", "c");
    var outdated = row();
    assertTrue(store(outdated.withRestarting(Optional.of("a"))));
    assertFalse(store(outdated.withRestarting(Optional.of("b"))));
    assertRefused("not valid", () -> GroupDecisions.store(view, new byte[] {1, 2}));
  }

  @Test
  void secondFounderWaitsUntilTheFirstHasDeletedItsReplica() {
    cluster(LEVEL);
    plan("a", "b", "c");
    assertEquals(Set.of("a"), group().seats().keySet());
    store(group().choosing(Set.of("b", "c", "d")));
    assertEquals(Set.of("a"), group().in(Phase.CLOSING));
    assertEquals(Set.of(), group().in(Phase.OPENING));
    store(group().withoutSeat("a"));
    assertEquals(Set.of("b"), group().in(Phase.OPENING));
  }

  @Test
  void groupIsReadyWithItsLastReplicaAndStaysSo() {
    form();
    assertFalse(GroupDecisions.objectsAreReady(view));
    store(group().with(node("c"), Phase.HOLDING));
    assertTrue(GroupDecisions.objectsAreReady(view));

    for (var earlier : List.of(State.FOUNDING, State.FORMING, State.CANCELLED)) {
      assertRefused("cannot go back", () -> store(group().with(earlier)));
    }
    List.of("a", "b", "c").forEach(id -> view.apply(MemberDecisions.remove(view, id, false)));
    var directory = GroupDirectory.of(MemberDecisions.all(view), row());
    assertEquals(Set.of(), directory.find(GroupDirectory.OBJECTS).orElseThrow().holders());
  }

  @Test
  void lastReplicaDoesNotMakeItReadyDuringARestore() {
    form();
    put(RowKeys.keyRing(RestoreDecision.MARK));
    assertRefused("restore", () -> store(group().with(node("c"), Phase.HOLDING)));
  }

  @Test
  void cancelledGroupGoesWithItsLastSeat() {
    form();
    store(group().with(State.CANCELLED));
    assertEquals(Set.of("a", "b", "c"), group().in(Phase.CLOSING));
    store(group().withoutSeat("a").withoutSeat("b"));
    assertEquals(State.CANCELLED, group().state());
    store(group().withoutSeat("c"));
    assertEquals(List.of(), row().groups());
  }

  @Test
  void nodeThatHasLostItsLogBeginsAgain() {
    makeReady();
    announce(node("c", 'c', "another"), LEVEL);
    assertEquals(Set.of("a", "b"), group().in(Phase.HOLDING));
    assertEquals(Set.of("c"), group().in(Phase.OPENING));
  }

  @Test
  void newNodeAtTheAddressOfAnIndexNodeSucceedsIt() {
    makeReady();
    announce(node("e", 'c', "peer-e"), LEVEL);
    assertEquals(Set.of("a", "b", "e"), group().chosen());
    assertEquals(Set.of("e"), group().in(Phase.OPENING));
  }

  @Test
  void formerIndexNodeBeginsToLeaveAtOnceButStaysWhileItsReplicaCounts() {
    makeReady();
    assertRefused("is an index node", () -> MemberDecisions.leave(view, "c"));
    store(group().choosing(Set.of("a", "b", "d")));
    assertTrue(view.apply(MemberDecisions.leave(view, "c")));
    assertRefused("still need", () -> MemberDecisions.remove(view, "c", true));

    store(group().with(node("d"), Phase.HOLDING).with(node("c"), Phase.CLOSING));
    assertTrue(view.apply(MemberDecisions.remove(view, "c", true)));
    assertEquals(Set.of("a", "b", "d"), group().seats().keySet());
  }
}
