package coffer.node.index.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.call.IndexCall;
import coffer.node.index.record.LayoutBasis;
import coffer.node.index.record.NodeCapacity;
import coffer.node.index.record.ScopeLayout;
import coffer.node.index.record.StoredLayouts;
import coffer.node.index.row.BasisCodec;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.LayoutCodec;
import coffer.node.peer.Member;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.SlotTable;
import coffer.node.planner.Coding;
import coffer.node.planner.OutPolicy.Verdict;
import coffer.store.StoreException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LayoutDecisionsTest {
  private static final Scope REGION = new Scope.Region();
  private static final Map<String, Member.State> MEMBERS = Map.of("a", Member.State.ACTIVE);

  private final MapView view = new MapView();

  private static Layout layout(long version, int nodes) {
    var random = new Random(nodes);
    SlotTable.Entries any = (_, _) -> "node" + random.nextInt(nodes);
    var shards = new Layout.Shards(new Code(8, 3), SlotTable.of(11, any));
    return new Layout(version, SlotTable.of(3, any), Optional.of(shards));
  }

  private static byte[] row(long version) {
    return LayoutCodec.encode(new ScopeLayout(layout(version, 2), Optional.empty()));
  }

  private void announce() {
    var member = new Member("a", "zone", "10.0.0.1", 1, "peer", Member.State.ACTIVE, "");
    view.apply(LevelDecisions.announce(view, member, Optional.of(FeatureLevel.OWN.number())));
  }

  private boolean store(
      Map<String, Member.State> members, LayoutBasis basis, Optional<byte[]> row) {
    var layouts = List.of(new IndexCall.LayoutWrite("region", row));
    var decision =
        LayoutDecisions.store(
            view, new IndexCall.StoreLayouts(members, BasisCodec.encode(basis), layouts));
    view.apply(decision);
    return decision.result();
  }

  @Test
  void rowsRoundTripForAnyNumberOfNodes() {
    announce();
    var basis =
        new LayoutBasis(
            0,
            Optional.of(Coding.parse("8+3")),
            Map.of("a", new NodeCapacity(List.of(5L, 1L << 50), 7, 3, true)),
            Map.of("a", Verdict.OUT, "b", Verdict.NO_ROOM),
            Map.of(LayoutBasis.ALL_NODES, Instant.ofEpochSecond(9)));
    for (int nodes : new int[] {1, 2, 3, 256, 257, 1000}) {
      basis = basis.next();
      var layout = new ScopeLayout(layout(nodes, nodes), Optional.of(layout(1, 5)));
      assertTrue(store(MEMBERS, basis, Optional.of(LayoutCodec.encode(layout))));
      assertEquals(new StoredLayouts(basis, Map.of(REGION, layout)), LayoutDecisions.stored(view));
    }
    assertTrue(store(MEMBERS, basis.next(), Optional.empty()));
    assertEquals(Map.of(), LayoutDecisions.stored(view).scopes());
    assertEquals(Optional.of("a"), MemberDecisions.founder(view, "zone"));
  }

  @Test
  void tableOfOneNodeTakesNoBitsAndOneOfTwelveFourASlot() {
    assertTrue(LayoutCodec.encode(new ScopeLayout(layout(1, 1), Optional.empty())).length < 32);
    int twelve = LayoutCodec.encode(new ScopeLayout(layout(1, 12), Optional.empty())).length;
    assertEquals(14 * Partitions.COUNT / 2.0, twelve, 200);
  }

  @Test
  void changeFromOutdatedRowsOrMembersDoesNotCount() {
    announce();
    var first = LayoutBasis.NONE.next();
    assertTrue(store(MEMBERS, first, Optional.of(row(5))));
    var stored = LayoutDecisions.stored(view);
    assertFalse(store(MEMBERS, first, Optional.of(row(6))));
    assertFalse(store(MEMBERS, first.next().next(), Optional.of(row(6))));
    assertFalse(store(MEMBERS, first.next(), Optional.of(row(4))));
    assertFalse(store(Map.of("a", Member.State.LEAVING), first.next(), Optional.of(row(6))));
    assertFalse(store(Map.of(), first.next(), Optional.of(row(6))));
    assertEquals(stored, LayoutDecisions.stored(view));
  }

  @Test
  void standaloneNodeGetsRowsWithoutMembers() {
    assertTrue(store(MEMBERS, LayoutBasis.NONE.next(), Optional.of(row(1))));
  }

  @Test
  void malformedRowIsRefused() {
    var cut = Optional.of(Arrays.copyOf(row(1), 100));
    assertThrows(StoreException.class, () -> store(MEMBERS, LayoutBasis.NONE.next(), cut));
    assertThrows(CorruptRowException.class, () -> LayoutCodec.decode(new byte[] {1, 1, 3, 0, 0}));
  }
}
