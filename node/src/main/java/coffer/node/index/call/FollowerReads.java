package coffer.node.index.call;

import coffer.kms.stage.Backoff;
import coffer.node.index.log.raft.ReadBarriers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Linearizable reads from a follower (Ongaro, "Consensus: Bridging Theory and Practice", 6.4): one
 * request for the leader's read index serves all waiting reads, which are answered from the local
 * rows once these have applied it.
 *
 * <p>The leader sends its commit index along with its answer, so the wait is short. If it runs out,
 * the leader answers these reads, and also later ones for a while. That pause grows with each miss
 * in a row, so that few reads wait in vain on a follower that stays behind.
 */
final class FollowerReads {
  private static final Backoff SKIP = new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1));

  /**
   * @param applied completes with whether the local rows reached the index in time
   */
  private record ReadIndex(long index, CompletionStage<Boolean> applied) {}

  /** The time for which reads go straight to the leader. */
  private record Pause(long since, Duration length) {}

  private static final Pause NO_PAUSE = new Pause(0, Duration.ZERO);

  private final GroupReplica here;
  private final ReadBarriers<ReadIndex> indexes;
  private final LongSupplier nanoTime;
  private volatile Pause pause = NO_PAUSE;

  /**
   * @param position fetches the leader's read index
   * @param nanoTime a monotonic clock
   */
  FollowerReads(
      GroupReplica here, Supplier<CompletionStage<Long>> position, LongSupplier nanoTime) {
    this.here = here;
    this.indexes = new ReadBarriers<>(() -> position.get().handle(this::await));
    this.nanoTime = nanoTime;
  }

  /**
   * Reads from this follower; empty when the leader has to answer instead; fails when the read is
   * refused.
   */
  CompletionStage<Optional<IndexReply>> read(IndexCall.Read call) {
    if (isPaused()) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    return indexes
        .next()
        .thenCompose(
            leader ->
                leader
                    .applied()
                    .thenCompose(
                        applied ->
                            applied
                                ? here.readFollowing(call, leader.index())
                                : CompletableFuture.completedStage(Optional.empty())));
  }

  /** The next request to the leader does not wait for these rows. */
  private ReadIndex await(@Nullable Long index, @Nullable Throwable unavailable) {
    return index == null
        ? new ReadIndex(0, CompletableFuture.completedStage(ended(false)))
        : new ReadIndex(
            index, here.awaitApplied(index).exceptionally(_ -> false).thenApply(this::ended));
  }

  /** Waits that run out together count as one miss. */
  private synchronized boolean ended(boolean applied) {
    if (applied) {
      pause = NO_PAUSE;
    } else if (!isPaused()) {
      pause = new Pause(nanoTime.getAsLong(), SKIP.after(pause.length()));
    }
    return applied;
  }

  private boolean isPaused() {
    var last = pause;
    return !last.length().isZero() && nanoTime.getAsLong() - last.since() < last.length().toNanos();
  }
}
