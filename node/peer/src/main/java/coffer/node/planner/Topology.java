package coffer.node.planner;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes of one scope.
 *
 * @param nodes at least one; sorted by id
 */
public record Topology(List<Node> nodes) {

  /** A node that is away keeps its state until it is out. */
  public enum State {
    SERVING,
    /** It has no room for new blobs. */
    FULL,
    /** It has stayed away, and its data is rebuilt on the others. */
    OUT,
    /** It is being decommissioned, whatever else is true of it. */
    LEAVING
  }

  /**
   * @param driveBytes for each drive that works, even if it is full: what it holds and what it can
   *     still take. Unlike the size of its file system this leaves out other people's files, and
   *     unlike its free space it stays the same while data moves.
   * @param drives as configured, with the data folder; they decide the code
   */
  public record Node(
      String id, String zone, List<Long> driveBytes, long usedBytes, int drives, State state) {
    public Node {
      driveBytes = List.copyOf(driveBytes);
      if (usedBytes < 0 || driveBytes.stream().anyMatch(bytes -> bytes < 0)) {
        throw new IllegalArgumentException("node " + id + " has a negative number of bytes");
      }
      if (drives < 1 || driveBytes.size() > drives) {
        throw new IllegalArgumentException(
            "node %s cannot have %d of %d drives working".formatted(id, driveBytes.size(), drives));
      }
    }

    public long capacityBytes() {
      return driveBytes.stream().mapToLong(bytes -> bytes).sum();
    }

    public int workingDrives() {
      return driveBytes.size();
    }

    /** A copy in another state. */
    public Node in(State other) {
      return new Node(id, zone, driveBytes, usedBytes, drives, other);
    }

    /** The drives that can be given slots. */
    int usableDrives() {
      return switch (state) {
        case SERVING, FULL -> workingDrives();
        case OUT, LEAVING -> 0;
      };
    }

    /** The drives that belong to the topology in the long run. */
    int stayingDrives() {
      return state == State.LEAVING ? 0 : drives;
    }
  }

  public Topology {
    nodes = nodes.stream().sorted(Comparator.comparing(Node::id)).toList();
    if (nodes.isEmpty() || nodes.stream().map(Node::id).distinct().count() != nodes.size()) {
      throw new IllegalArgumentException("a topology has at least one node, and each only once");
    }
  }

  public Optional<Node> node(String id) {
    return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
  }

  /** A copy in which some nodes have another state. */
  public Topology with(Set<String> ids, State state) {
    return new Topology(
        nodes.stream().map(node -> ids.contains(node.id()) ? node.in(state) : node).toList());
  }

  /** The bytes on all nodes but those that are out, whose data the others hold again. */
  public long usedBytes() {
    return nodes.stream().filter(node -> node.state != State.OUT).mapToLong(Node::usedBytes).sum();
  }

  /** The capacity of the nodes that can be given slots. */
  public long capacityBytes() {
    return nodes.stream()
        .filter(node -> node.usableDrives() > 0)
        .mapToLong(Node::capacityBytes)
        .sum();
  }
}
