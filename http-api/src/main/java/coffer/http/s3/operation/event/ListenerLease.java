package coffer.http.s3.operation.event;

import coffer.http.s3.operation.bucketconfig.BucketUpdate;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import coffer.store.event.EventDocuments;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The document by which the listeners of all nodes ask the index for a bucket's events. It ends by
 * itself, so a node that dies leaves no work behind.
 */
final class ListenerLease {
  private static final Duration TERM = Duration.ofMinutes(2);

  /** Covers an election and the difference between the clocks of this node and the leader. */
  private static final Duration MARGIN = Duration.ofMinutes(1);

  private final Buckets buckets;
  private final Clock clock;

  ListenerLease(Buckets buckets, Clock clock) {
    this.buckets = buckets;
    this.clock = clock;
  }

  /** Whether the index makes events for listeners now. */
  boolean isInForce(Bucket bucket) {
    return lasts(bucket, Duration.ZERO);
  }

  /** Extends the lease if it ends soon. */
  CompletionStage<Bucket> renew(Bucket bucket) {
    if (lasts(bucket, MARGIN)) {
      return CompletableFuture.completedStage(bucket);
    }
    var end = Optional.of(clock.instant().plus(TERM).toString());
    return new BucketUpdate(buckets)
        .apply(
            bucket,
            now ->
                CompletableFuture.completedStage(now.withDocument(EventDocuments.LISTENERS, end)));
  }

  /**
   * Removes a lease that has run out, since writes name their origin while it is there.
   *
   * @return whether the bucket has none any more
   */
  CompletionStage<Boolean> clear(Bucket bucket) {
    boolean absent = bucket.document(EventDocuments.LISTENERS).isEmpty();
    if (absent || isInForce(bucket)) {
      return CompletableFuture.completedStage(absent);
    }
    return buckets
        .replace(bucket.withDocument(EventDocuments.LISTENERS, Optional.empty()))
        .thenApply(Optional::isPresent);
  }

  private boolean lasts(Bucket bucket, Duration more) {
    return bucket
        .document(EventDocuments.LISTENERS)
        .map(Instant::parse)
        .filter(clock.instant().plus(more)::isBefore)
        .isPresent();
  }
}
