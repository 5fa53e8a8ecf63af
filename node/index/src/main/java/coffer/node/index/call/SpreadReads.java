package coffer.node.index.call;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.placement.GroupDirectory;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The calls of a node that has no replica of the group on the index nodes. Its reads go to the
 * leader, which needs the fewest messages for them, until they queue up there. Further ones go to
 * the followers, so that one node does not answer the reads of the whole cluster. The leader
 * answers whatever a follower does not. Thread-safe; nothing blocks.
 */
public final class SpreadReads implements IndexCalls {
  /** So many reads of this node wait for the leader before any goes to a follower. */
  static final int LEADER_FIRST = 16;

  /** A follower that has not answered a read gets none for this long. */
  static final Duration REST = Duration.ofMillis(250);

  private static final String GROUP = GroupDirectory.OBJECTS;

  private final IndexCalls leader;
  private final Supplier<List<Member>> followers;
  private final PeerCalls peers;
  private final LongSupplier nanoTime;
  private final AtomicInteger atLeader = new AtomicInteger();

  /** The waiting reads by node id, of only the followers that have some. */
  private final Map<String, Integer> atFollowers = new ConcurrentHashMap<>();

  private final Map<String, Long> failedNanos = new ConcurrentHashMap<>();

  /**
   * @param leader takes all other calls, also those to other groups
   * @param followers the nodes whose replicas have caught up, without the leader
   * @param nanoTime a monotonic clock
   */
  public SpreadReads(
      IndexCalls leader, Supplier<List<Member>> followers, PeerCalls peers, LongSupplier nanoTime) {

    this.leader = leader;
    this.followers = followers;
    this.peers = peers;
    this.nanoTime = nanoTime;
  }

  @Override
  public CompletionStage<IndexReply> call(String called, IndexCall call, Duration deadline) {
    // A short deadline leaves no time for a second attempt.
    if (!called.equals(GROUP)
        || !SpreadReadHandler.takes(call)
        || deadline.compareTo(DEADLINE) < 0) {
      return leader.call(called, call, deadline);
    }
    int waiting = atLeader.get();
    var follower = waiting < LEADER_FIRST ? Optional.<Member>empty() : lessBusyThan(waiting);
    return follower.isPresent()
        ? askFollower(follower.get(), call, deadline)
        : askLeader(call, deadline);
  }

  private Optional<Member> lessBusyThan(int waiting) {
    long now = nanoTime.getAsLong();
    failedNanos.values().removeIf(failed -> now - failed >= REST.toNanos());
    return followers.get().stream()
        .filter(node -> !failedNanos.containsKey(node.nodeId()) && peers.reachable(node))
        .min(Comparator.comparingInt(this::waitingAt))
        .filter(node -> waitingAt(node) < waiting);
  }

  private int waitingAt(Member follower) {
    return atFollowers.getOrDefault(follower.nodeId(), 0);
  }

  private CompletionStage<IndexReply> askLeader(IndexCall call, Duration deadline) {
    var answer = leader.call(GROUP, call, deadline);
    atLeader.incrementAndGet();
    return answer.whenComplete((_, _) -> atLeader.decrementAndGet());
  }

  private CompletionStage<IndexReply> askFollower(Member to, IndexCall call, Duration deadline) {
    long begun = nanoTime.getAsLong();
    atFollowers.merge(to.nodeId(), 1, Integer::sum);
    return CompletableFuture.completedStage(call)
        .thenApply(read -> new IndexRequest(GROUP, IndexCodec.encode(read, Optional.empty())))
        .thenCompose(request -> IndexRequest.TO_FOLLOWER.ask(peers, to, request))
        .whenComplete(
            (_, _) ->
                atFollowers.computeIfPresent(to.nodeId(), (_, was) -> was > 1 ? was - 1 : null))
        .exceptionallyCompose(
            _ -> {
              long now = nanoTime.getAsLong();
              failedNanos.put(to.nodeId(), now);
              return askLeader(call, deadline.minusNanos(now - begun));
            })
        .thenApply(
            reply -> {
              if (reply instanceof IndexReply.Refused refused) {
                throw refused.exception();
              }
              return reply;
            });
  }
}
