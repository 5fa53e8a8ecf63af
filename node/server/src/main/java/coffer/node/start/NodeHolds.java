package coffer.node.start;

import coffer.metrics.Metrics;
import coffer.node.object.hold.BlobsInUse;
import coffer.node.object.hold.ClusterHolds;
import coffer.node.object.hold.ReadHolds;
import coffer.worker.Workers;
import java.util.Optional;

/** The start of the workers and the calls that serve a node's {@link ReadHolds}. */
final class NodeHolds {
  private NodeHolds() {}

  /** Returns the holds of all nodes, for garbage collection. */
  static BlobsInUse start(ReadHolds own, NodeComponents base, Workers workers, Metrics metrics) {
    workers.every(ReadHolds.REVIEW_INTERVAL, "expiry of read holds", own::review);
    metrics.gauge(
        "coffer_garbage_held_blobs",
        "Blobs of deleted objects that are kept because this node is still reading them.",
        own::spared);
    if (base.others().isEmpty()) {
      return (garbage, _) -> Optional.of(own.spare(garbage));
    }
    var cluster = base.others().get();
    var all =
        new ClusterHolds(
            own,
            base.hold()::inForce,
            cluster.members(),
            cluster.peering().calls(),
            System::nanoTime);
    cluster.peering().server().serve(all.responder());
    workers.every(ReadHolds.REVIEW_INTERVAL, "asking silent nodes for read holds", all::review);
    return all;
  }
}
