package coffer.node.start;

import coffer.admin.AdminNodes;
import coffer.node.admin.PeerForwarding;
import coffer.node.cluster.health.NodeHealth;
import coffer.node.folder.mirror.Mirrors;
import coffer.node.index.IndexNode;
import coffer.node.index.log.raft.LeadershipTransfer;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.Responder;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.storage.repair.Healing;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * A node of a cluster.
 *
 * @param flushes runs one flush of the region's rows at a time
 */
record MemberRole(
    PeerEndpoint peering,
    IndexNode index,
    ClusterAuthority issuer,
    Healing repair,
    MemberUpkeep upkeep,
    Executor flushes)
    implements NodeRole {

  @Override
  public Members members() {
    return index.members().orElseThrow();
  }

  @Override
  public PeerCalls calls() {
    return peering.calls();
  }

  @Override
  public void answer(List<Responder> responders) {
    peering.server().serve(responders);
  }

  @Override
  public AdminNodes adminNodes() {
    return new PeerForwarding(members(), calls());
  }

  @Override
  public Optional<ClusterAuthority> authority() {
    return Optional.of(issuer);
  }

  @Override
  public Optional<Mirrors> mirrors() {
    return Optional.empty();
  }

  @Override
  public Optional<Healing> healing() {
    return Optional.of(repair);
  }

  @Override
  public NodeHealth startHealth(NodeHealth.Parts parts) {
    return NodeHealth.startMember(
        parts,
        new NodeHealth.Peers(
            peering.server(),
            calls(),
            peering.network(),
            peering.table(),
            peering.zone()::membersUp));
  }

  @Override
  public CompletionStage<Void> flushRegion() {
    return CompletableFuture.runAsync(index::flushRegion, flushes);
  }

  @Override
  public List<Path> drivesAtStop() {
    return List.of();
  }

  /** The way to the audit logs of the other nodes. */
  AuditCalls auditCalls() {
    return new AuditCalls(members(), calls(), index.level());
  }

  /** Transfers leadership before this node stops, which avoids elections. */
  void transferLeadership() {
    try {
      for (var replica : index.replicas()) {
        LeadershipTransfer.of(replica.group(), replica.log(), peering.self().raftPeer());
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }
}
