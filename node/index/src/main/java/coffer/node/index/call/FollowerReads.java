package coffer.node.index.call;

import coffer.node.index.log.raft.ReadBarriers;
import coffer.stage.Backoff;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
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
 * or the entry is not flushed here yet, the leader answers these reads and later ones for a while.
 * That pause is twice the lost time, and doubles with each miss in a row, so that few reads wait in
 * vain on a follower that stays behind.
 */
final class FollowerReads {
  private static final Backoff SKIP = new Backoff(Duration.ofMillis(1), Duration.ofSeconds(1));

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
    this.indexes = new ReadBarriers<>(() -> position.get().handle((index, _) -> await(index)));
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

  /**
   * Begins the wait for the rows, which does not delay the next request to the leader.
   *
   * @param index null if the leader has not answered
   */
  private ReadIndex await(@Nullable Long index) {
    long begun = nanoTime.getAsLong();
    CompletionStage<Boolean> applied =
        index == null ? CompletableFuture.completedStage(false) : here.awaitApplied(index);
    return new ReadIndex(
        index == null ? 0 : index,
        applied.exceptionally(_ -> false).thenApply(inTime -> ended(inTime, begun)));
  }

  /** Waits that run out together count as one miss. */
  private synchronized boolean ended(boolean applied, long begun) {
    if (applied) {
      pause = NO_PAUSE;
    } else if (!isPaused()) {
      long now = nanoTime.getAsLong();
      var lost = Duration.ofNanos(now - begun);
      pause = new Pause(now, SKIP.after(Collections.max(List.of(pause.length(), lost))));
    }
    return applied;
  }

  private boolean isPaused() {
    var last = pause;
    return !last.length().isZero() && nanoTime.getAsLong() - last.since() < last.length().toNanos();
  }
}
