package coffer.http.s3.configuration;

import coffer.http.auth.admission.HeldBuckets;
import coffer.http.error.S3Exception;
import coffer.http.wire.DocumentThreads;
import coffer.stage.RequestScope;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketDocument;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;

/**
 * Where requests get the stored documents of buckets. Long ones are parsed on other threads than
 * those that serve requests. A request that waits for that keeps its bucket in memory, so it counts
 * among the {@link HeldBuckets}. Thread-safe.
 */
public final class RuleParsing {
  public static final RuleParsing OF_NODE =
      new RuleParsing(DocumentThreads::forLength, HeldBuckets.OF_NODE);

  private record Parsing(BucketDocument<?> document, Bucket bucket) {}

  private final IntFunction<Executor> threads;
  private final HeldBuckets buckets;

  @GuardedBy("this")
  private final Map<Parsing, CompletionStage<?>> waiting = new HashMap<>();

  /**
   * @param threads by the length of the document
   */
  RuleParsing(IntFunction<Executor> threads, HeldBuckets buckets) {
    this.threads = threads;
    this.buckets = buckets;
  }

  /**
   * Fails with SlowDown if there is no room, so a request must ask before it changes anything.
   *
   * @return empty if the bucket has no such document
   */
  public <T> CompletionStage<Optional<T>> of(BucketDocument<T> document, Bucket bucket) {
    if (document.length(bucket) < DocumentThreads.BYTES_MIN) {
      return CompletableFuture.completedFuture(bucket).thenApply(document::parse);
    }
    var known = document.ifParsed(bucket);
    return known.isPresent()
        ? CompletableFuture.completedFuture(known)
        : RequestScope.keep(queued(document, bucket));
  }

  @SuppressWarnings("unchecked") // Only a document's own parser completes its future.
  private synchronized <T> CompletionStage<Optional<T>> queued(
      BucketDocument<T> document, Bucket bucket) {
    var parsing = new Parsing(document, bucket);
    var known = (CompletionStage<Optional<T>>) waiting.get(parsing);
    if (known != null) {
      return known;
    }
    var hold = buckets.hold();
    try {
      hold.add(bucket);
    } catch (S3Exception refused) {
      return CompletableFuture.failedFuture(refused);
    }
    var parsed = new CompletableFuture<Optional<T>>();
    waiting.put(parsing, parsed);
    return parsed.completeAsync(
        () -> {
          try {
            return document.parse(bucket);
          } finally {
            leave(parsing);
            hold.release();
          }
        },
        threads.apply(document.length(bucket)));
  }

  private synchronized void leave(Parsing parsing) {
    waiting.remove(parsing);
  }
}
