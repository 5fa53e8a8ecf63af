package coffer.node.peer.planner;

import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.SlotTable;
import coffer.node.peer.planner.Topology.Node;
import coffer.node.peer.planner.Topology.State;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The losses that every blob survives once its pieces are in their slots: any so many drives, or
 * any so many nodes, or any one zone. Slots without a working drive count as lost already. The
 * index has its own need: a majority of its voters.
 */
public record Survival(int drives, int nodes, boolean zone) {

  static Survival of(SlotTable table, int needed, Topology topology) {
    var byId = topology.nodes().stream().collect(Collectors.toMap(Node::id, Function.identity()));
    var weakest = new Survival(table.width(), table.width(), true);
    for (int partition = 0; partition < Partitions.COUNT; partition++) {
      weakest = weakest.and(of(table, partition, needed, byId));
    }
    return weakest;
  }

  private static Survival of(SlotTable table, int partition, int needed, Map<String, Node> byId) {
    var byNode = new HashMap<String, Integer>();
    var byZone = new HashMap<String, Integer>();
    int spare = -needed;
    for (var id : table.row(partition)) {
      var node = byId.get(id);
      if (node != null
          && node.state() != State.OUT
          && byNode.getOrDefault(id, 0) < node.workingDrives()) {
        byNode.merge(id, 1, Integer::sum);
        byZone.merge(node.zone(), 1, Integer::sum);
        spare++;
      }
    }
    return new Survival(
        Math.max(0, spare), losses(byNode.values(), spare), losses(byZone.values(), spare) > 0);
  }

  /** How many of the largest holders can be lost. */
  private static int losses(Collection<Integer> holders, int spare) {
    int losses = 0;
    int left = spare;
    for (int slots : holders.stream().sorted(Comparator.reverseOrder()).toList()) {
      left -= slots;
      losses += left >= 0 ? 1 : 0;
    }
    return losses;
  }

  /** What both survive. */
  Survival and(Survival other) {
    return new Survival(
        Math.min(drives, other.drives), Math.min(nodes, other.nodes), zone && other.zone);
  }
}
