package coffer.node.planner;

import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.SlotTable;
import coffer.node.planner.Topology.Node;
import coffer.node.planner.Topology.State;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Checks a layout against what is promised, without any of the planner's code. */
public final class Promises {
  private final Map<String, Node> nodes;
  private final Function<Node, String> domain;
  private final long domains;

  private Promises(Topology topology) {
    nodes = topology.nodes().stream().collect(Collectors.toMap(Node::id, node -> node));
    var staying = nodes.values().stream().filter(node -> node.state() != State.LEAVING).toList();
    domain = staying.stream().map(Node::zone).distinct().count() > 1 ? Node::zone : Node::id;
    domains = staying.stream().map(domain).distinct().count();
  }

  /** Throws AssertionError at the first partition that breaks a promise. */
  public static void check(Layout layout, Topology topology) {
    var promises = new Promises(topology);
    var copies = layout.copies();
    promises.check(copies, promises.domains >= 3 ? 1 : copies.width() - 1);
    layout.shards().ifPresent(shards -> promises.check(shards.table(), shards.code().parity()));
  }

  private void check(SlotTable table, int losable) {
    int most = domains > 1 ? losable : table.width();
    for (int partition = 0; partition < Partitions.COUNT; partition++) {
      var byNode = new HashMap<String, Integer>();
      var byDomain = new HashMap<String, Integer>();
      var row = table.row(partition);
      for (var id : row) {
        var node = nodes.get(id);
        if (node == null) {
          throw new AssertionError("a slot on a node that was removed: " + row);
        }
        if (byNode.merge(id, 1, Integer::sum) > node.drives()) {
          throw new AssertionError("two pieces on one drive: " + row);
        }
        if (byDomain.merge(domain.apply(node), 1, Integer::sum) > most) {
          throw new AssertionError("would not survive " + domain.apply(node) + ": " + row);
        }
      }
      for (var held : byNode.entrySet()) {
        var stuck = Objects.requireNonNull(nodes.get(held.getKey()));
        if (held.getValue() > usable(stuck)) {
          checkNobodyCanTake(stuck, byNode, byDomain, most);
        }
      }
    }
  }

  private void checkNobodyCanTake(
      Node stuck, Map<String, Integer> byNode, Map<String, Integer> byDomain, int most) {
    for (var other : nodes.values()) {
      if (byNode.getOrDefault(other.id(), 0) < usable(other)
          && (domain.apply(other).equals(domain.apply(stuck))
              || byDomain.getOrDefault(domain.apply(other), 0) < most)) {
        throw new AssertionError(other.id() + " could take a slot of " + stuck.id());
      }
    }
  }

  private static int usable(Node node) {
    return node.state() == State.OUT || node.state() == State.LEAVING ? 0 : node.workingDrives();
  }
}
