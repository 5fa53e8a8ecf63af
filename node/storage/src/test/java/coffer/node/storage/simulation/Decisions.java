package coffer.node.storage.simulation;

import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.planner.Coding;
import coffer.node.planner.Planner;
import coffer.node.planner.Topology;
import coffer.node.storage.rebuild.Plan;
import coffer.node.storage.rebuild.Stock;
import coffer.node.storage.rebuild.Surplus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The product's decisions; a test overrides one to plant a bug. */
class Decisions {
  Layout layout(Optional<Layout> current, Topology topology, Map<String, Layout> returning) {
    return Planner.plan(current, topology, Coding.AUTOMATIC, returning);
  }

  List<PieceId> build(Plan.Facts facts, Plan.Room room) {
    return Plan.of(facts, room).build();
  }

  boolean mayGo(PieceId piece, List<Slot> slots, Set<Slot> confirmed, Stock stock) {
    return Surplus.mayGo(piece, slots, confirmed, stock);
  }
}
