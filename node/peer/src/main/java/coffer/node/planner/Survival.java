package coffer.node.planner;

import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.SlotTable;
import coffer.node.planner.Topology.Node;
import coffer.node.planner.Topology.State;
import java.util.stream.Collectors;

/**
 * The losses that every blob survives once its pieces are in their slots: any so many drives, or
 * any so many nodes, or any one zone. Slots without a working drive count as lost already. The
 * index has its own need: a majority of its voters.
 */
public record Survival(int drives, int nodes, boolean zone) {

  static Survival of(SlotTable table, int needed, Topology topology) {
    var drives =
        topology.nodes().stream()
            .filter(node -> node.state() != State.OUT)
            .collect(Collectors.toMap(Node::id, Node::workingDrives));
    var zones = topology.nodes().stream().collect(Collectors.toMap(Node::id, Node::zone));
    var weakest = new Survival(table.width(), table.width(), true);
    for (var spread : table.spreads()) {
      var margin =
          Margin.of(
              spread.within(id -> drives.getOrDefault(id, 0)),
              needed,
              id -> zones.getOrDefault(id, id));
      weakest = weakest.and(new Survival(margin.pieces(), margin.nodes(), margin.zones() > 0));
    }
    return weakest;
  }

  /** What both survive. */
  Survival and(Survival other) {
    return new Survival(
        Math.min(drives, other.drives), Math.min(nodes, other.nodes), zone && other.zone);
  }
}
