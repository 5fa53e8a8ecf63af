package coffer.node.start;

import coffer.admin.AdminNodes;
import coffer.node.cluster.health.NodeHealth;
import coffer.node.folder.mirror.Mirrors;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.Responder;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.storage.repair.Healing;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * A node is standalone or a member of a cluster. The phases after the opening of the store ask the
 * role for what differs, or switch over it.
 */
sealed interface NodeRole permits StandaloneRole, MemberRole {
  /** The nodes of the store. A standalone node is its only one. */
  Members members();

  /** The calls to other nodes. */
  PeerCalls calls();

  /** Answers these calls of other nodes from now on. */
  void answer(List<Responder> responders);

  /** The nodes to which the admin API can forward a request. */
  AdminNodes adminNodes();

  /** The issuer of the certificates of the endpoint and of nodes; empty if neither needs any. */
  Optional<ClusterAuthority> authority();

  /**
   * The copies of a standalone node's folder; empty in a cluster, and while a store is only read.
   */
  Optional<Mirrors> mirrors();

  /** The repair of blobs; empty while a standalone node has one drive. */
  Optional<Healing> healing();

  /** Starts the health of the node, which the caller must close. */
  NodeHealth startHealth(NodeHealth.Parts parts);

  /** Completes when a crash would keep the region's rows as they are applied now. */
  CompletionStage<Void> flushRegion();

  /** The drives on which the next start looks for mirrors. Call it once the node has stopped. */
  List<Path> drivesAtStop();

  /** The zones that have nodes. */
  default Set<String> zones() {
    return members().all().stream().map(Member::zone).collect(Collectors.toUnmodifiableSet());
  }

  /** Asked for requests, so a standalone node answers without a look at its members. */
  default boolean hasSeveralZones() {
    return this instanceof MemberRole && zones().size() > 1;
  }
}
