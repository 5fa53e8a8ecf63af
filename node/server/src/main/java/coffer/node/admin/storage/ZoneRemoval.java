package coffer.node.admin.storage;

import coffer.admin.AdminException;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.index.IndexNode;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.function.Supplier;

/**
 * The part of a decommission that concerns the node's zone, which ends with its last node.
 *
 * <p>Members are in the region's log and directory buckets in the zone's, so no single entry can
 * check the one and change the other. Instead the zone's log first closes the zone, which succeeds
 * only without buckets. A CreateBucket comes either before that entry and keeps the zone, or after
 * it and fails. Methods block.
 */
record ZoneRemoval(IndexNode index, Supplier<ClusterStatus> status) {
  /** Closes the zone if this is its last node. For one that is down, the finish decides. */
  void beforeStart(Member node) {
    requireOrderly(node, index.view().all());
    if (isLast(node) && isAlive(node)) {
      close(node);
    }
  }

  /** A group whose nodes all left at once would lose its quorum with the first of them. */
  static void requireOrderly(Member leaving, List<Member> members) {
    var others = members.stream().filter(one -> !one.nodeId().equals(leaving.nodeId())).toList();
    if (others.stream().noneMatch(ZoneRemoval::stays)) {
      throw AdminException.conflict(
          leaving.nodeId() + " is the only node that stays in the cluster: first join another");
    }
    var ofZone = new Scope.Zone(leaving.zone()).among(others);
    if (!ofZone.isEmpty() && ofZone.stream().noneMatch(ZoneRemoval::stays)) {
      throw AdminException.conflict(
          "all other nodes of zone %s are leaving: first finish or cancel their decommission"
              .formatted(leaving.zone()));
    }
  }

  /** Decides again, since nodes of the zone may have come or gone since the start. */
  void beforeFinish(Member node, boolean acceptLoss) {
    if (!isLast(node)) {
      reopenIfKept(node.zone());
    } else if (isAlive(node)) {
      close(node);
    } else if (!acceptLoss) {
      throw new AdminException(
          409,
          "LossNotAccepted",
          ("%s is down, and only it knows whether zone %s has directory buckets. Start it and run"
                  + " this again, or give up any that it has with --accept-loss")
              .formatted(node.nodeId(), node.zone()));
    }
  }

  /** Lets the zone take buckets again if one of its nodes stays. */
  void reopenIfKept(String zone) {

    index.regionCaughtUp().toCompletableFuture().join();
    if (index.view().ofZone(zone).stream().anyMatch(ZoneRemoval::stays)) {
      index.memberChanges().closeZone(zone, false).toCompletableFuture().join();
    }
  }

  private void close(Member node) {
    if (!index.memberChanges().closeZone(node.zone(), true).toCompletableFuture().join()) {
      throw AdminException.conflict(
          ("%s is the only node of zone %s, and has its directory buckets: first delete them, or"
                  + " join another node there")
              .formatted(node.nodeId(), node.zone()));
    }
  }

  private boolean isLast(Member node) {
    return index.view().ofZone(node.zone()).stream()
        .allMatch(one -> one.nodeId().equals(node.nodeId()));
  }

  private boolean isAlive(Member node) {
    return status.get().nodes().stream()
        .anyMatch(one -> one.id().equals(node.nodeId()) && one.alive());
  }

  private static boolean stays(Member node) {
    return node.state() != Member.State.LEAVING;
  }
}
