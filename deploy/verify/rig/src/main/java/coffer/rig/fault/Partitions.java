package coffer.rig.fault;

import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Steps.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/** The steps that cut nodes off from each other, and the cuts that hold. */
final class Partitions {
  private final LocalCluster cluster;

  /** A pair is listed once for each fault that cuts it. */
  private final List<Set<NodeId>> cuts = new CopyOnWriteArrayList<>();

  Partitions(LocalCluster cluster) {
    this.cluster = cluster;
  }

  /** Partitions the network: the given nodes on one side, all others on the other. */
  List<Step> around(List<NodeId> side) {
    var steps = new ArrayList<Step>();
    for (var node : side) {
      for (var other : cluster.nodesByZone().nodes()) {
        if (!side.contains(other)) {
          steps.addAll(between(node, other));
        }
      }
    }
    return steps;
  }

  /** Cuts both directions. */
  List<Step> between(NodeId one, NodeId other) {
    var pair = Set.of(one, other);
    return List.of(
        () -> cluster.network().cut(one, other),
        () -> cluster.network().cut(other, one),
        () -> {
          cuts.add(pair);
          return () -> cuts.remove(pair);
        });
  }

  /** Returns the pairs of nodes that are cut off from each other now. For any thread. */
  Set<Set<NodeId>> cuts() {
    return Set.copyOf(cuts);
  }
}
