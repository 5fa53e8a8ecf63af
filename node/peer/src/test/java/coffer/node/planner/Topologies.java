package coffer.node.planner;

import static java.util.Collections.nCopies;

import coffer.node.planner.Topology.Node;
import coffer.node.planner.Topology.State;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Topologies for tests. Zones are a, b, c and so on, and their nodes a0, a1 and so on. */
final class Topologies {
  static final long DRIVE_BYTES = 1_000_000_000_000L;

  private Topologies() {}

  /** Empty nodes with equal drives. */
  static Topology of(int zones, int nodesInZone, int drives) {
    var nodes = new ArrayList<Node>();
    for (int zone = 0; zone < zones; zone++) {
      for (int number = 0; number < nodesInZone; number++) {
        nodes.add(node(Character.toString('a' + zone) + number, drives));
      }
    }
    return new Topology(nodes);
  }

  static Node node(String id, int drives) {
    return new Node(id, id.substring(0, 1), nCopies(drives, DRIVE_BYTES), 0, drives, State.SERVING);
  }

  static Topology plus(Topology topology, Node... more) {
    var nodes = new ArrayList<>(topology.nodes());
    nodes.addAll(List.of(more));
    return new Topology(nodes);
  }

  static Topology minus(Topology topology, String id) {
    return new Topology(topology.nodes().stream().filter(node -> !node.id().equals(id)).toList());
  }

  static Topology changing(Topology topology, String id, UnaryOperator<Node> change) {
    return new Topology(
        topology.nodes().stream()
            .map(node -> node.id().equals(id) ? change.apply(node) : node)
            .toList());
  }

  static Node sized(Node node, double capacityBytes, double usedBytes) {
    var drives = nCopies(node.workingDrives(), (long) (capacityBytes / node.workingDrives()));
    return new Node(node.id(), node.zone(), drives, (long) usedBytes, node.drives(), node.state());
  }

  static Node working(Node node, int count) {
    var drives = nCopies(count, DRIVE_BYTES);
    return new Node(node.id(), node.zone(), drives, node.usedBytes(), node.drives(), node.state());
  }
}
