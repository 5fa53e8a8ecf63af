package coffer.node.index.call;

import coffer.node.index.log.raft.ReadBarriers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Linearizable reads from a follower (Ongaro, "Consensus: Bridging Theory and Practice", 6.4): one
 * request for the leader's read index serves all waiting reads, which are answered from the local
 * rows once these have applied it.
 *
 * <p>A follower learns of a commit only with the next message, so its rows lag for a moment after
 * each change. Reads then go to the leader, and do so for a while without asking for the read index
 * first.
 */
final class FollowerReads {
  private static final long BEHIND_NANOS = Duration.ofMillis(20).toNanos();

  private final ReadBarriers<Long> positions;
  private final LongSupplier nanoTime;
  private volatile boolean behind;
  private volatile long behindSince;

  /**
   * @param position fetches the leader's read index
   * @param nanoTime a monotonic clock
   */
  FollowerReads(Supplier<CompletionStage<Long>> position, LongSupplier nanoTime) {
    this.positions = new ReadBarriers<>(position);
    this.nanoTime = nanoTime;
  }

  /**
   * Reads from this follower; empty when the leader has to answer instead; fails when the read is
   * refused.
   */
  CompletionStage<Optional<IndexReply>> read(GroupReplica here, IndexCall.Read call) {
    if (behind && nanoTime.getAsLong() - behindSince < BEHIND_NANOS) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    return positions
        .next()
        .thenApply(Optional::of)
        .exceptionally(unavailable -> Optional.empty())
        .thenCompose(
            position ->
                position.isPresent()
                    ? here.readFollowing(call, position.get())
                    : CompletableFuture.completedStage(Optional.empty()))
        .thenApply(
            reply -> {
              if (reply.isEmpty()) {
                behindSince = nanoTime.getAsLong();
              }
              behind = reply.isEmpty();
              return reply;
            });
  }
}
