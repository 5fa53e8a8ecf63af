package coffer.node.index.group;

import coffer.node.index.database.IndexRows;
import coffer.node.index.outbox.Subscribed;
import coffer.store.bucket.Bucket;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.ref.Reference;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The way to a group's actor for writes to buckets with long rows. All writes of the group would
 * wait while the actor parses such a bucket's rules, so that is done before, and the write holds
 * the result until it has ended. Writes that need this take turns, which bounds their memory.
 */
final class LongRowWrites {
  private final IndexRows rows;
  private final Executor reader;

  @GuardedBy("this")
  private CompletionStage<?> last = CompletableFuture.completedFuture(null);

  /** The bucket of the latest turn. Further writes to it share its rules. */
  private volatile String inTurn = "";

  LongRowWrites(IndexRows rows, Executor reader) {
    this.rows = rows;
    this.reader = reader;
  }

  /**
   * @param submit passes the write to the actor; its stage ends with the write
   */
  void add(Bucket bucket, Supplier<CompletionStage<?>> submit) {
    var known =
        Subscribed.ifKnown(bucket)
            .filter(rules -> rules.areCached() || bucket.name().equals(inTurn));
    if (known.isPresent()) {
      holding(known, submit);
    } else {
      afterOthers(bucket, submit);
    }
  }

  /** If the read fails, the actor meets the same failure and answers with it. */
  private synchronized void afterOthers(Bucket bucket, Supplier<CompletionStage<?>> submit) {
    last =
        last.handleAsync((_, _) -> read(bucket.name()), reader)
            .exceptionally(_ -> Optional.empty())
            .thenCompose(read -> holding(read, submit));
  }

  private Optional<Subscribed> read(String bucket) {
    inTurn = bucket;
    return rows.read(view -> Subscribed.of(view, bucket));
  }

  @SuppressWarnings("ReachabilityFenceUsage") // The callback runs however the write ends.
  private static CompletionStage<?> holding(
      Optional<Subscribed> rules, Supplier<CompletionStage<?>> submit) {
    return submit.get().whenComplete((_, _) -> Reference.reachabilityFence(rules));
  }
}
