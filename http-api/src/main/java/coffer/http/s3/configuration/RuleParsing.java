package coffer.http.s3.configuration;

import coffer.cache.AccountShare;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.DocumentThreads;
import coffer.kms.stage.RequestScope;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketDocument;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;

/**
 * Where requests get the stored documents of buckets. Long ones are parsed on other threads than
 * those that serve requests. A request that waits for that keeps its bucket in memory, so the
 * waiting buckets of each owner must fit into its {@link AccountShare} of a room. Thread-safe.
 */
public final class RuleParsing {
  private static final int HEAP_DIVISOR = 16;

  public static final RuleParsing OF_NODE =
      new RuleParsing(DocumentThreads::forLength, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);

  private final IntFunction<Executor> threads;
  private final long roomBytes;

  /** By identity, since equal buckets that were read separately each take their memory. */
  @GuardedBy("this")
  private final IdentityHashMap<Bucket, Map<BucketDocument<?>, CompletableFuture<?>>> waiting =
      new IdentityHashMap<>();

  /**
   * @param threads by the length of the document
   */
  RuleParsing(IntFunction<Executor> threads, long roomBytes) {
    this.threads = threads;
    this.roomBytes = roomBytes;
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
    if (!waiting.containsKey(bucket) && !hasRoom(bucket)) {
      return CompletableFuture.failedFuture(
          new S3Exception(
              S3Error.SlowDown,
              "Too many buckets with long configurations are in use at once. Please reduce your"
                  + " request rate."));
    }
    var documents = waiting.computeIfAbsent(bucket, _ -> new HashMap<>());
    var known = (CompletionStage<Optional<T>>) documents.get(document);
    if (known != null) {
      return known;
    }
    var parsed = new CompletableFuture<Optional<T>>();
    documents.put(document, parsed);
    return parsed.completeAsync(
        () -> parse(document, bucket), threads.apply(document.length(bucket)));
  }

  /** The first bucket may have any size, so that each can be served. */
  @GuardedBy("this")
  private boolean hasRoom(Bucket bucket) {
    long own = bucket.bytes();
    long others = 0;
    for (var other : waiting.keySet()) {
      if (other.account().equals(bucket.account())) {
        own += other.bytes();
      } else {
        others += other.bytes();
      }
    }
    return waiting.isEmpty() || own <= AccountShare.of(roomBytes, others);
  }

  private <T> Optional<T> parse(BucketDocument<T> document, Bucket bucket) {
    try {
      return document.parse(bucket);
    } finally {
      leave(document, bucket);
    }
  }

  private synchronized void leave(BucketDocument<?> document, Bucket bucket) {
    waiting.computeIfPresent(
        bucket,
        (_, documents) -> {
          documents.remove(document);
          return documents.isEmpty() ? null : documents;
        });
  }
}
