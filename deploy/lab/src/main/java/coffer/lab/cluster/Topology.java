package coffer.lab.cluster;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The number of zones, of nodes per zone, and of drives per node.
 *
 * @param zones from 1 to 9
 * @param nodesPerZone from 1 to 9
 * @param drives from 1 to 16; the data folder is the first
 */
public record Topology(int zones, int nodesPerZone, int drives) {
  public static final int DRIVES_MAX = 16;
  private static final int MAX = 9;

  public Topology {
    if (zones < 1 || zones > MAX || nodesPerZone < 1 || nodesPerZone > MAX) {
      throw new IllegalArgumentException(zones + " zones of " + nodesPerZone + " nodes");
    }
    if (drives < 1 || drives > DRIVES_MAX) {
      throw new IllegalArgumentException("a node has 1 to " + DRIVES_MAX + " drives");
    }
  }

  /** Nodes with their data folders alone. */
  public Topology(int zones, int nodesPerZone) {
    this(zones, nodesPerZone, 1);
  }

  /** Returns the drives of a node, the data folder first. */
  public List<DriveId> drivesOf(NodeId node) {
    return IntStream.rangeClosed(1, drives).mapToObj(number -> new DriveId(node, number)).toList();
  }

  /** Returns all nodes, ordered by zone; the first one creates the cluster. */
  public List<NodeId> nodes() {
    return IntStream.rangeClosed(1, zones).boxed().flatMap(zone -> in(zone).stream()).toList();
  }

  public List<NodeId> in(int zone) {
    return IntStream.rangeClosed(1, nodesPerZone)
        .mapToObj(number -> new NodeId(zone, number))
        .toList();
  }

  /**
   * Returns the least number of copies that a blob must have, if it is not coded.
   *
   * @param nodes among which it is placed
   */
  public int copiesAmong(int nodes) {
    return isStandalone() ? Math.min(drives, drives < 4 ? 2 : 3) : Math.min(3, nodes);
  }

  /** Whether the cluster is a single, standalone node. */
  public boolean isStandalone() {
    return zones == 1 && nodesPerZone == 1;
  }

  public List<String> zoneNames() {
    return IntStream.rangeClosed(1, zones).mapToObj(Topology::zoneName).toList();
  }

  static String zoneName(int zone) {
    return "zone" + zone + "-az1";
  }

  @Override
  public String toString() {
    return zones
        + " zones x "
        + nodesPerZone
        + " nodes"
        + (drives == 1 ? "" : " x " + drives + " drives");
  }
}
