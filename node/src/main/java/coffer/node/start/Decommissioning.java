package coffer.node.start;

import coffer.node.cluster.MembershipHandler;
import coffer.node.cluster.join.ClusterAccess;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.ConditionKind;
import coffer.node.cluster.status.StatusPage;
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
import java.util.Objects;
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

  public void run(String nodeId) {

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
      awaitMoved(others, nodeId, TlsContexts.trusting(access.authority().certificate()));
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
        if (failed.getCause() instanceof PeerException refused && refused.status() == 404) {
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

  private void awaitMoved(List<Member> others, String nodeId, SSLContext trust) {
    long reported = -1;
    long reportedLost = 0;
    while (true) {
      var status = status(others, trust);
      var left = left(status, nodeId);
      if (lost(status) > reportedLost) {
        reportedLost = lost(status);
        out.accept(
            ("coffer: %s no intact copy on any node; \"coffer check\" lists the affected objects."
                    + " If %s holds a damaged copy, it leaves once that object is deleted")
                .formatted(Count.of(reportedLost, "blob has", "blobs have"), nodeId));
      }
      if (left == 0) {
        return;
      }
      if (left != reported) {
        out.accept("coffer: " + Count.of(left, "blob or role", "blobs or roles") + " left to move");
        reported = left;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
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

  /**
   * Number of blobs that other nodes still lack and can get, plus the groups in which the node
   * still votes; at least 1 while a node cannot tell what it lacks.
   */
  static long left(ClusterStatus status, String nodeId) {
    var node = status.nodes().stream().filter(of -> of.id().equals(nodeId)).findFirst();
    long voting = status.groups().stream().filter(group -> group.voters().contains(nodeId)).count();
    // Only a node that answers can vouch that what it holds is elsewhere.
    long lost = node.filter(ClusterStatus.Node::alive).isPresent() ? lost(status) : 0;
    long blobs =
        status.nodes().stream()
            .filter(ClusterStatus.Node::alive)
            .mapToLong(of -> Math.max(0, of.missingRuns() - lost) + of.unmovedRuns())
            .sum();
    boolean unknown =
        status.conditions().stream()
            .anyMatch(condition -> condition.name().equals(ConditionKind.BLOBS_UNKNOWN.name()));
    return voting + Math.max(blobs, unknown ? 1 : 0);
  }

  private static long lost(ClusterStatus status) {
    return Objects.requireNonNullElse(status.blobs().lost(), 0L);
  }
}
