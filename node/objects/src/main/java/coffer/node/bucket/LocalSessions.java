package coffer.node.bucket;

import coffer.node.bucket.BucketActor.Listed;
import coffer.node.bucket.BucketActor.Reply;
import coffer.node.bucket.ShardedBuckets.BucketActors;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.session.RevocationRows;
import coffer.store.session.Session;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** This node as a {@link SessionNode}. */
public final class LocalSessions implements SessionNode {
  /** Short, since CreateSession waits for it. */
  static final Duration ISSUE_TIMEOUT = Duration.ofMillis(250);

  private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(4);
  private static final Executor PAUSE =
      CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);

  private final BucketActors actors;
  private final RevocationRows revocations;
  private final Supplier<CompletionStage<Void>> flush;
  private final IssuedSessions issued;

  /**
   * Creates that of a node that has just started.
   *
   * @param flush completes when the node would have its present revocations after a crash
   */
  public LocalSessions(
      BucketActors actors,
      RevocationRows revocations,
      Supplier<CompletionStage<Void>> flush,
      Clock clock) {
    this.actors = actors;
    this.revocations = revocations;
    this.flush = flush;
    this.issued = new IssuedSessions(clock);
  }

  IssuedSessions issued() {
    return issued;
  }

  RevocationRows revocations() {
    return revocations;
  }

  @Override
  public CompletionStage<String> issue(String bucket, Session session) {
    return actors
        .ask(bucket, self -> new BucketActor.Issue(session, self), ISSUE_TIMEOUT)
        .thenApply(reply -> as(BucketActor.Issued.class, reply).recordId());
  }

  @Override
  public CompletionStage<Listed> read(String bucket) {
    return page(bucket, 0).thenCompose(first -> rest(bucket, first));
  }

  /** Stops at the size of a record, since busy clients could add pages for ever. */
  private CompletionStage<Listed> rest(String bucket, Listed read) {
    if (read.next() == 0 || read.sessions().size() >= SessionRecord.SESSIONS_MAX) {
      boolean omits = read.omits() || read.next() != 0;
      return CompletableFuture.completedStage(
          new Listed(read.recordId(), read.sessions(), omits, 0));
    }
    return page(bucket, read.next())
        .thenCompose(
            page -> {
              if (!page.recordId().equals(read.recordId())) {
                throw new StoreException(Failure.UNAVAILABLE, "The bucket's actor has moved.");
              }
              List<Session> all = new ArrayList<>(read.sessions());
              all.addAll(page.sessions());
              boolean omits = read.omits() || page.omits();
              return rest(bucket, new Listed(page.recordId(), all, omits, page.next()));
            });
  }

  private CompletionStage<Listed> page(String bucket, long after) {
    return actors
        .ask(bucket, self -> new BucketActor.ListSessions(after, self), PAGE_TIMEOUT)
        .thenApply(reply -> as(Listed.class, reply));
  }

  private static <T extends Reply> T as(Class<T> expected, Reply reply) {
    if (reply instanceof BucketActor.Refused refused) {
      throw refused.exception();
    }
    return expected.cast(reply);
  }

  @Override
  public CompletionStage<Doubt> doubt(String bucket, String recordId) {
    return CompletableFuture.completedStage(issued.doubt(bucket, recordId));
  }

  @Override
  public CompletionStage<Boolean> obeys(long revocation) {
    return obeys(revocation, System.nanoTime() + APPLY_TIMEOUT.toNanos());
  }

  private CompletionStage<Boolean> obeys(long revocation, long deadlineNanos) {
    if (revocations.current().latest() >= revocation) {
      return flush.get().thenApply(_ -> true);
    }
    return System.nanoTime() - deadlineNanos >= 0
        ? CompletableFuture.completedStage(false)
        : CompletableFuture.runAsync(() -> {}, PAUSE)
            .thenCompose(_ -> obeys(revocation, deadlineNanos));
  }
}
