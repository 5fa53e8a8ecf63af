package coffer.node.cluster.status;

import coffer.node.peer.placement.Scope;
import java.util.stream.Stream;

/**
 * The answers to probes about the whole store. As in MinIO they concern quorums: a full disk or a
 * blob that is lost for good must not make a load balancer stop all traffic. Pure.
 */
public final class StoreProbes {
  private StoreProbes() {}

  /**
   * Whether the region and its index nodes have a leader, and no object waits for a node or drive
   * that is away.
   */
  public static boolean readable(ClusterStatus status) {
    var region = new Scope.Region().id();
    return status.groups().stream()
            .anyMatch(group -> group.name().equals(region) && !group.leader().isEmpty())
        && lacks(status, ConditionKind.INDEX_NODES_UNAVAILABLE, ConditionKind.BLOBS_UNAVAILABLE);
  }

  /** Whether besides enough drives and nodes take new objects. */
  public static boolean writable(ClusterStatus status) {
    return readable(status)
        && lacks(
            status,
            ConditionKind.BELOW_MIN_REDUNDANCY,
            ConditionKind.HISTORIES_DIVERGED,
            ConditionKind.STORE_READ_ONLY);
  }

  /** The answer of {@code coffer ok-to-stop}; never yes for the only node. */
  public static boolean mayStop(ClusterStatus status, String nodeId) {
    return status.nodes().size() > 1 && new StopCheck(status, true).node(nodeId).isEmpty();
  }

  /** The same for a restart, see {@link StopCheck#ofRestart}. */
  public static boolean mayRestart(ClusterStatus status, String nodeId) {
    return status.nodes().size() > 1 && StopCheck.ofRestart(status, nodeId).isEmpty();
  }

  private static boolean lacks(ClusterStatus status, ConditionKind... kinds) {
    var names = Stream.of(kinds).map(ConditionKind::name).toList();
    return status.conditions().stream().map(HealthCondition::name).noneMatch(names::contains);
  }
}
