package coffer.node.index;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.BucketNames;
import java.util.List;
import java.util.Optional;

/**
 * Keeps new directory buckets out of a cluster's zones that have one node. The other zones hold
 * nothing of such a bucket, so the loss of that node would destroy it.
 */
public final class SingleNodeZones {
  private final Optional<? extends Members> members;
  private final boolean allowed;

  /**
   * @param members empty for a standalone node, whose operator expects no second node
   * @param allowed the setting {@code single-node-zones}
   */
  SingleNodeZones(Optional<? extends Members> members, boolean allowed) {
    this.members = members;
    this.allowed = allowed;
  }

  /** Returns why a bucket of this name must not be created; empty if it may. */
  public Optional<StoreException> refusal(String bucket) {
    if (allowed || members.isEmpty()) {
      return Optional.empty();
    }
    var cluster = members.get();
    return BucketNames.zone(bucket)
        .filter(zone -> hasOneNode(zone, cluster.all(), cluster.self().nodeId()))
        .map(
            zone ->
                new StoreException(
                    Failure.INVALID_REQUEST,
                    "The zone "
                        + zone
                        + " has only one node, whose loss would destroy a directory bucket. Add"
                        + " nodes to the zone, use a general purpose bucket, or start the nodes"
                        + " with single-node-zones = true."));
  }

  /**
   * Nodes that leave do not count. Nor do those that join, since they may never finish, except for
   * the one that asks: it is running. A zone without nodes is refused elsewhere.
   */
  static boolean hasOneNode(String zone, List<Member> all, String self) {
    var ofZone = all.stream().filter(node -> node.zone().equals(zone)).toList();
    return !ofZone.isEmpty() && ofZone.stream().filter(node -> stays(node, self)).count() < 2;
  }

  private static boolean stays(Member node, String self) {
    return switch (node.state()) {
      case ACTIVE -> true;
      case JOINING -> node.nodeId().equals(self);
      case LEAVING -> false;
    };
  }
}
