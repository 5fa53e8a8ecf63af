package coffer.node.object.hold;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.PeerRoute;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Both sides of the call by which a leader learns the {@link ReadHolds} of all nodes. Nodes of
 * every zone are asked, since any node serves any bucket.
 */
public final class ClusterHolds implements BlobsInUse {
  /** Takes the ids of blobs that are garbage, and returns those that must not be deleted yet. */
  private static final PeerRoute<List<String>, List<String>> SPARE =
      new PeerRoute<>(PeerPath.READ_HOLDS, BodyCodec.LINES, BodyCodec.LINES, Duration.ofSeconds(5));

  private final ReadHolds own;
  private final BooleanSupplier backupRuns;
  private final Members members;
  private final PeerCalls calls;
  private final LongSupplier nanoTime;

  /** The time of the first failed call since each node's last answer, by node id. */
  private final Map<String, Long> silentSince = new ConcurrentHashMap<>();

  /**
   * @param backupRuns whether a backup or restore holds all garbage on this node
   * @param nanoTime a monotonic clock
   */
  public ClusterHolds(
      ReadHolds own,
      BooleanSupplier backupRuns,
      Members members,
      PeerCalls calls,
      LongSupplier nanoTime) {
    this.backupRuns = backupRuns;
    this.own = own;
    this.members = members;
    this.calls = calls;
    this.nanoTime = nanoTime;
  }

  public Responder responder() {
    return SPARE.answerNow((_, garbage) -> needed(garbage));
  }

  /** A leader that was cut off until just now may not have heard of a running backup. */
  private List<String> needed(List<String> garbage) {
    return backupRuns.getAsBoolean() ? garbage : List.copyOf(own.spare(garbage));
  }

  @Override
  public Optional<Set<String>> among(List<String> garbage, Duration patience) {
    var others = members.others();
    var asked = ask(others, garbage);
    var inUse = new HashSet<>(own.spare(garbage));
    var held = asked.join();
    held.values().forEach(inUse::addAll);
    boolean known = true;
    for (var node : others) {
      known &= held.containsKey(node.nodeId()) || noteSilence(node).compareTo(patience) >= 0;
    }
    return known ? Optional.of(inUse) : Optional.empty();
  }

  /** Returns how long the node has been silent. */
  private Duration noteSilence(Member node) {
    long now = nanoTime.getAsLong();
    return Duration.ofNanos(now - silentSince.computeIfAbsent(node.nodeId(), _ -> now));
  }

  /**
   * Asks the silent nodes again, even if there is no garbage. Otherwise a node's next short pause
   * would count as the continuation of an outage that ended long ago. Does not block.
   */
  public void review() {
    silentSince.keySet().removeIf(nodeId -> members.byId(nodeId).isEmpty());
    var silent = members.others().stream().filter(node -> silentSince.containsKey(node.nodeId()));
    var _ = ask(silent.toList(), List.of());
  }

  /** The holds of the nodes that answer, by their id. A node that is starting has none. */
  private CompletableFuture<Map<String, List<String>>> ask(
      List<Member> nodes, List<String> garbage) {
    return SPARE
        .askAll(calls, nodes.stream().filter(calls::reachable).toList(), garbage)
        .thenApply(
            replies -> {
              var held = new HashMap<>(replies.byNodeId());
              for (var failed : replies.failures()) {
                if (PeerRefusal.STARTING.caused(failed.failure())) {
                  held.put(failed.node().nodeId(), List.of());
                }
              }
              held.keySet().forEach(silentSince::remove);
              return held;
            });
  }
}
