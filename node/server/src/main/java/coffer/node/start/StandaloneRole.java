package coffer.node.start;

import coffer.admin.AdminNode;
import coffer.admin.AdminNodes;
import coffer.node.cluster.health.NodeHealth;
import coffer.node.folder.mirror.Mirrors;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.Responder;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.storage.repair.Healing;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A node without a cluster. It opens no port for other nodes, and mirrors its folder on its drives.
 *
 * @param lastDrives the stop sets it to the drives that were in service
 */
record StandaloneRole(
    Members members,
    Optional<ClusterAuthority> authority,
    Optional<Mirrors> mirrors,
    StandaloneHealing repair,
    AtomicReference<List<Path>> lastDrives)
    implements NodeRole {

  @Override
  public PeerCalls calls() {
    return PeerCalls.NONE;
  }

  @Override
  public void answer(List<Responder> responders) {
    // No other node calls.
  }

  @Override
  public AdminNodes adminNodes() {
    var self = members.self();
    return new AdminNodes.Standalone(new AdminNode(self.nodeId(), self.zone(), "", ""));
  }

  @Override
  public Optional<Healing> healing() {
    return repair.healing();
  }

  @Override
  public NodeHealth startHealth(NodeHealth.Parts parts) {
    return NodeHealth.startStandalone(parts, mirrors);
  }

  @Override
  public CompletionStage<Void> flushRegion() {
    // A standalone node replays its log before it serves.
    return CompletableFuture.completedStage(null);
  }

  @Override
  public List<Path> drivesAtStop() {
    return Objects.requireNonNull(lastDrives.get());
  }
}
