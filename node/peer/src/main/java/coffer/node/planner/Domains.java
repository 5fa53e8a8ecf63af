package coffer.node.planner;

import coffer.node.planner.Topology.Node;
import coffer.node.planner.Topology.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * A topology as failure domains, of which every blob must survive one. Nodes and domains are
 * numbered from 0. Nodes that are leaving do not count towards the kind and number of domains.
 */
final class Domains {
  /** The largest unit of which there are several. */
  enum Kind {
    ZONE,
    NODE,
    DRIVE
  }

  private final Topology topology;
  private final Kind kind;
  private final int[] domainOfNode;
  private final List<Capacity> capacities;
  private final int size;
  private final Map<String, Integer> numbers = new HashMap<>();

  Domains(Topology given) {
    // When all are leaving, there is nowhere to go.
    topology =
        staying(given).isEmpty()
            ? new Topology(given.nodes().stream().map(node -> node.in(State.SERVING)).toList())
            : given;
    var staying = staying(topology);
    if (staying.stream().map(Node::zone).distinct().count() > 1) {
      kind = Kind.ZONE;
    } else {
      kind = staying.size() > 1 ? Kind.NODE : Kind.DRIVE;
    }
    domainOfNode = new int[topology.nodes().size()];
    var domains = new HashMap<String, Integer>();
    for (var node : topology.nodes()) {
      var name = kind == Kind.ZONE ? node.zone() : node.id();
      domainOfNode[numbers.size()] = domains.computeIfAbsent(name, _ -> domains.size());
      numbers.put(node.id(), numbers.size());
    }
    size = domains.size();
    capacities = topology.nodes().stream().map(Capacity::new).toList();
  }

  private static List<Node> staying(Topology topology) {
    return topology.nodes().stream().filter(node -> node.state() != State.LEAVING).toList();
  }

  Topology topology() {
    return topology;
  }

  Kind kind() {
    return kind;
  }

  /** Number of nodes. */
  int nodes() {
    return domainOfNode.length;
  }

  /** Number of zones or nodes, also of those that are leaving. */
  int size() {
    return size;
  }

  /** Number of zones, nodes or drives that stay. */
  int staying() {
    var drives = each(Node::stayingDrives);
    return kind == Kind.DRIVE ? IntStream.of(drives).sum() : fit(drives, 1);
  }

  Node node(int node) {
    return topology.nodes().get(node);
  }

  Capacity capacity(int node) {
    return capacities.get(node);
  }

  /** The number of a node, or -1 if it has been removed. */
  int numberOf(String nodeId) {
    return numbers.getOrDefault(nodeId, -1);
  }

  /** The domain of a node. */
  int of(int node) {
    return domainOfNode[node];
  }

  int[] each(ToIntFunction<Node> figure) {
    return topology.nodes().stream().mapToInt(figure).toArray();
  }

  /** Adds up a figure of each node, by domain. */
  int[] sums(int[] byNode) {
    var sums = new int[size];
    for (int node = 0; node < byNode.length; node++) {
      sums[of(node)] += byNode[node];
    }
    return sums;
  }

  /** The most slots that a partition can have within these limits. */
  int fit(int[] nodeLimits, int domainLimit) {
    return IntStream.of(sums(nodeLimits)).map(sum -> Math.min(sum, domainLimit)).sum();
  }

  /** The lowest limit for all domains at which the width fits; the width itself if none does. */
  int lowestLimit(int[] nodeLimits, int width) {
    int limit = 1;
    while (limit < width && fit(nodeLimits, limit) < width) {
      limit++;
    }
    return limit;
  }
}
