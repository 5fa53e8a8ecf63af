package coffer.node.start;

import coffer.node.object.hold.BlobsInUse;
import coffer.node.object.hold.ClusterHolds;
import coffer.node.object.hold.ReadHolds;
import coffer.worker.Workers;
import java.util.List;
import java.util.Optional;

/** The start of the workers and the calls that serve a node's {@link ReadHolds}. */
final class NodeHolds {
  private NodeHolds() {}

  /** Returns the holds of all nodes, for garbage collection. */
  static BlobsInUse start(ReadHolds own, NodeServices services, Workers workers) {
    workers.every(ReadHolds.REVIEW_INTERVAL, "expiry of read holds", own::review);
    services
        .telemetry()
        .metrics()
        .gauge(
            "coffer_garbage_held_blobs",
            "Blobs of deleted objects that are kept because this node is still reading them.",
            own::spared);
    return switch (services.store().role()) {
      case StandaloneRole _ -> (garbage, _) -> Optional.of(own.spare(garbage));
      case MemberRole member -> {
        var all =
            new ClusterHolds(
                own,
                services.backupHold()::inForce,
                member.members(),
                member.calls(),
                System::nanoTime);
        member.answer(List.of(all.responder()));
        workers.every(ReadHolds.REVIEW_INTERVAL, "asking silent nodes for read holds", all::review);
        yield all;
      }
    };
  }
}
