package coffer.lab.cluster;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The version that each node uses at its next start. */
public final class NodeVersions {
  /** The main class of a node that takes faults. The earlier version runs with its usual one. */
  private static final String LAB_NODE = "coffer.node.lab.LabNode";

  private final ProductCommand current;
  private final Optional<ProductCommand> before;
  private final Set<NodeId> upgraded = ConcurrentHashMap.newKeySet();

  /**
   * @param before the version to start nodes with until they are upgraded
   */
  NodeVersions(ProductCommand current, Optional<ProductCommand> before) {
    this.current = current;
    this.before = before;
  }

  ProductCommand of(NodeId node) {
    return upgraded.contains(node) ? current : before.orElse(current);
  }

  /** The command that runs the node itself. */
  ProductCommand toServe(NodeId node) {
    return upgraded.contains(node) || before.isEmpty() ? current.withMain(LAB_NODE) : before.get();
  }

  /** Whether the new version is selected for all nodes. */
  public boolean allCurrent(Topology topology) {
    return before.isEmpty() || upgraded.containsAll(topology.nodes());
  }

  /** Selects the new version for the node's next start; false if it was selected before. */
  public boolean upgrade(NodeId node) {
    return before.isPresent() && upgraded.add(node);
  }
}
