package coffer.node.start;

import coffer.node.cluster.MembershipHandler;
import coffer.node.cluster.join.ClusterAccess;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.cluster.status.StopCheck;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeSettings;
import coffer.node.config.StartException;
import coffer.node.peer.HttpPeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.tls.TlsContexts;
import coffer.node.runtime.Count;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * The removal of a node from its cluster: no more data is placed on it, the others copy what it
 * has, and then its member row is deleted. If interrupted, it can be repeated.
 */
public final class Decommissioning {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int POLLS_FOR_A_LAYOUT = 10;
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final NodeSettings settings;
  private final Consumer<String> out;

  /**
   * @param settings of any node of the cluster on this machine, running or not
   */
  public Decommissioning(NodeSettings settings, Consumer<String> out) {
    this.settings = settings;
    this.out = out;
  }

  /**
   * @param acceptLoss whether to remove a node that is down even if blobs cannot be read without it
   */
  public void run(String nodeId, boolean acceptLoss) {

    var folder = DataFolder.openUnlocked(settings.data());
    var peers = folder.peers();
    var others = peers.stream().filter(member -> !member.nodeId().equals(nodeId)).toList();
    if (others.isEmpty()) {
      throw new StartException("the folder " + settings.data() + " knows of no other nodes");
    }
    if (folder.nodeId().equals(nodeId) || !isIn(settings.zone(), nodeId, peers)) {
      requireOthersInZone(nodeId, peers);
    }
    try (var access = ClusterAccess.open(settings, folder)) {
      call(access.calls(), others, MembershipHandler.LEAVE + nodeId);
      out.accept("coffer: " + nodeId + " is leaving; other nodes are copying its data");
      awaitMoved(
          others, nodeId, TlsContexts.trusting(access.authority().certificate()), acceptLoss);
      call(access.calls(), others, MembershipHandler.REMOVE + nodeId);
      out.accept("coffer: " + nodeId + " has left the cluster; it can be stopped");
    }
  }

  private static boolean isIn(String zone, String nodeId, List<Member> members) {
    return members.stream()
        .anyMatch(member -> member.nodeId().equals(nodeId) && member.zone().equals(zone));
  }

  /** The index of a zone's directory buckets is on nodes of that zone only. */
  static void requireOthersInZone(String nodeId, List<Member> members) {
    for (var leaving : members) {
      if (leaving.nodeId().equals(nodeId)
          && members.stream()
              .noneMatch(
                  other ->
                      !other.nodeId().equals(nodeId)
                          && other.state() != Member.State.LEAVING
                          && other.zone().equals(leaving.zone()))) {
        throw new StartException(
            "%s is the only node of zone %s, and has its directory buckets: first join another node there"
                .formatted(nodeId, leaving.zone()));
      }
    }
  }

  private static void call(HttpPeerCalls calls, List<Member> others, String operation) {
    boolean answered = false;
    for (var member : others) {
      try {
        calls
            .call(member, MembershipHandler.PATH + operation, new byte[0], TIMEOUT)
            .toCompletableFuture()
            .join();
        return;
      } catch (CompletionException failed) {
        if (failed.getCause() instanceof PeerException refused
            && (refused.status() == 404 || refused.status() == MembershipHandler.OBJECTED)) {
          throw new StartException(String.valueOf(refused.getMessage()));
        }
        // A node that cannot reach the region's leader fails the call without a reason.
        answered |=
            failed.getCause() instanceof PeerException peer
                && peer.kind() != PeerException.Kind.UNREACHED;
      }
    }
    throw new StartException(
        "no node of the cluster accepted the request: "
            + (answered ? PeerEndpoint.NO_QUORUM : "none answers at its cluster port"));
  }

  private void awaitMoved(
      List<Member> others, String nodeId, SSLContext trust, boolean acceptLoss) {
    var reported = new Remainder(false, -1, 0, 0);
    for (int polls = 1; ; polls++) {
      var status = status(others, trust);
      var now = Remainder.of(status, nodeId);
      if (now.lost() > reported.lost()) {
        out.accept(
            "coffer: %s lost, with or without this node; \"coffer check\" lists the objects"
                .formatted(Count.of(now.lost(), "blob is", "blobs are")));
      }
      if (now.left() == 0) {
        requireNoLoss(now.stranded(), nodeId, acceptLoss);
        var objections = objectionsToStop(status, nodeId);
        if (objections.isEmpty()) {
          return;
        }
        if (reported.left() != 0) {
          out.accept(
              "coffer: waiting until it is ok to stop the node: " + String.join("; ", objections));
        }
      } else if (now.unplanned() && polls == POLLS_FOR_A_LAYOUT) {
        out.accept(
            "coffer: the layout still has slots on this node; \"coffer layout show\" tells whether"
                + " the other nodes can take them");
      } else if (!now.unplanned() && (reported.unplanned() || now.left() != reported.left())) {
        out.accept(
            "coffer: " + Count.of(now.left(), "blob or role", "blobs or roles") + " left to move");
      }
      reported = now;
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /** Nodes of earlier releases cannot tell, and go by the remainder alone. */
  static List<String> objectionsToStop(ClusterStatus status, String nodeId) {
    boolean known =
        status.canFail() != null
            && status.canFail().now() != null
            && status.nodes().stream().anyMatch(node -> node.id().equals(nodeId));
    return known ? new StopCheck(status, true).node(nodeId) : List.of();
  }

  static void requireNoLoss(long stranded, String nodeId, boolean acceptLoss) {
    if (stranded > 0 && !acceptLoss) {
      throw new StartException(
          ("all that the other nodes can give has moved, but %s be read now, and %s may hold what"
                  + " is missing; \"coffer check\" lists the objects. Start that node with all its"
                  + " drives and run this again, or give up what it holds with --accept-loss")
              .formatted(Count.of(stranded, "blob cannot", "blobs cannot"), nodeId));
    }
  }

  private static ClusterStatus status(List<Member> others, SSLContext trust) {
    StartException failure = new StartException("no node returned its status");
    for (var member : others) {
      try {
        return StatusPage.ask(URI.create(member.url()), Optional.of(trust));
      } catch (StartException silent) {
        failure = silent;
      }
    }
    throw failure;
  }
}
