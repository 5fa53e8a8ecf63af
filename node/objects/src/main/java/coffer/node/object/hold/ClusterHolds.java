package coffer.node.object.hold;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerServer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Both sides of the call by which a leader learns the {@link ReadHolds} of all nodes. Nodes of
 * every zone are asked, since any node serves any bucket. Both bodies are blob ids as lines.
 */
public final class ClusterHolds implements BlobsInUse, PeerHandler {
  public static final String PATH = "/holds/";

  private static final String SPARE = "spare";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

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

  @Override
  public CompletionStage<Answer> handle(Call call) {
    return CompletableFuture.completedStage(
        call.path().equals(SPARE)
            ? new Answer.Whole(encode(needed(decode(call.body()))))
            : new Answer.Refused(404, "unknown call"));
  }

  /** A leader that was cut off until just now may not have heard of a running backup. */
  private Collection<String> needed(List<String> garbage) {
    return backupRuns.getAsBoolean() ? garbage : own.spare(garbage);
  }

  @Override
  public Optional<Set<String>> among(List<String> garbage, Duration patience) {
    var body = encode(garbage);
    var answers =
        members.all().stream()
            .filter(node -> !node.nodeId().equals(members.self().nodeId()))
            .map(node -> Map.entry(node, ask(node, body)))
            .toList();
    var inUse = new HashSet<>(own.spare(garbage));
    boolean known = true;
    for (var asked : answers) {
      var answer = asked.getValue().join();
      answer.ifPresent(inUse::addAll);
      known &= answer.isPresent() || noteSilence(asked.getKey()).compareTo(patience) >= 0;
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
    for (var nodeId : silentSince.keySet()) {
      members
          .byId(nodeId)
          .ifPresentOrElse(node -> ask(node, new byte[0]), () -> silentSince.remove(nodeId));
    }
  }

  /** The result is empty if the node does not answer. */
  private CompletableFuture<Optional<List<String>>> ask(Member node, byte[] body) {
    if (!calls.reachable(node)) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return calls
        .call(node, PATH + SPARE, body, TIMEOUT)
        .thenApply(answer -> Optional.of(decode(answer)))
        .exceptionally(failed -> hasNoHolds(failed) ? Optional.of(List.of()) : Optional.empty())
        .whenComplete((answer, _) -> answer.ifPresent(_ -> silentSince.remove(node.nodeId())))
        .toCompletableFuture();
  }

  /** A node has no holds while it is still starting. */
  private static boolean hasNoHolds(Throwable failed) {
    return PeerServer.saysNoHandler(failed);
  }

  private static byte[] encode(Collection<String> blobIds) {
    return String.join("\n", blobIds).getBytes(StandardCharsets.US_ASCII);
  }

  private static List<String> decode(byte[] body) {
    return new String(body, StandardCharsets.US_ASCII).lines().toList();
  }
}
