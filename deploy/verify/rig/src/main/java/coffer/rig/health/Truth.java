package coffer.rig.health;

import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The state of a cluster at one moment, as the rig knows it without asking a node.
 *
 * @param at in ns of the history's clock
 * @param running nodes whose process is alive and not paused
 * @param full running nodes whose disk has no room
 * @param witnesses the copies of each {@link Witnesses witness}
 */
record Truth(
    long at,
    Topology topology,
    Set<NodeId> running,
    Set<NodeId> full,
    List<Copies> witnesses,
    Disturbance disturbance) {

  /** No group of two voters or more has a quorum with fewer. */
  private static final int QUORUM_MIN = 2;

  /**
   * The copies of a blob.
   *
   * @param live on the disks of running nodes
   */
  record Copies(int wanted, int live) {
    /**
     * Counts a blob's pieces, in their best form. The shards of a code k+m count as m + 1 copies,
     * and k of them as one.
     *
     * @param suffixes of their ids: data shards, parity shards and number in hex; empty for a first
     *     copy
     */
    static Copies of(int copiesWanted, List<String> suffixes) {
      var shards = suffixes.stream().filter(Copies::isShard).toList();
      var forms =
          new ArrayList<>(List.of(new Copies(copiesWanted, suffixes.size() - shards.size())));
      shards.stream()
          .distinct()
          .collect(
              Collectors.groupingBy(
                  suffix -> HexFormat.fromHexDigits(suffix, 0, 4), Collectors.counting()))
          .forEach(
              (code, count) ->
                  forms.add(
                      new Copies(
                          (code & 0xff) + 1, (int) Math.max(0, count - (code >> Byte.SIZE) + 1))));
      return Collections.max(
          forms,
          Comparator.comparing((Copies form) -> !form.lacking()).thenComparingInt(Copies::live));
    }

    static boolean isShard(String suffix) {
      return !suffix.isEmpty() && !suffix.startsWith("01");
    }

    boolean lacking() {
      return live < wanted;
    }
  }

  /** Returns the nodes that do not run, or that a node does not reach. */
  List<NodeId> awayFrom(NodeId node) {
    return topology.nodes().stream()
        .filter(other -> !running.contains(other) || disturbance.separates(node, other))
        .toList();
  }

  /** Whether no group that the node reaches can have a quorum. */
  boolean noQuorumAt(NodeId node) {
    var away = awayFrom(node);
    return topology.nodesPerZone() >= QUORUM_MIN
        && topology.nodes().size() - away.size() < QUORUM_MIN;
  }

  /** Returns the number of witnesses with too few live copies, or none. */
  long lackingCopies() {
    return witnesses.stream().filter(Copies::lacking).count();
  }

  /** Returns the number of witnesses without a live copy. */
  long unreadable() {
    return witnesses.stream().filter(copies -> copies.live() == 0).count();
  }

  /** Whether all nodes run and no fault holds. */
  boolean calm() {
    return !disturbance.active() && running.containsAll(topology.nodes());
  }
}
