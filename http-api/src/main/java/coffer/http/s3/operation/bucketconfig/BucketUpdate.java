package coffer.http.s3.operation.bucketconfig;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The optimistic update of a bucket's configuration, which starts again after a conflicting change.
 */
public final class BucketUpdate {
  private static final int ATTEMPTS_MAX = 16;

  private final Buckets buckets;

  public BucketUpdate(Buckets buckets) {
    this.buckets = buckets;
  }

  /**
   * @param change computes the new configuration from the current one; called again after a
   *     conflict
   * @return the stored bucket; fails with NoSuchBucket if it has been deleted, and with SlowDown
   *     after repeated conflicts
   */
  public CompletionStage<Bucket> apply(
      Bucket bucket, Function<Bucket, CompletionStage<Bucket>> change) {
    return apply(bucket, change, ATTEMPTS_MAX);
  }

  private CompletionStage<Bucket> apply(
      Bucket bucket, Function<Bucket, CompletionStage<Bucket>> change, int attempts) {
    if (attempts == 0) {
      return CompletableFuture.failedFuture(new S3Exception(S3Error.SlowDown));
    }
    return change
        .apply(bucket)
        .thenCompose(buckets::replace)
        .thenCompose(
            stored ->
                stored.isPresent()
                    ? CompletableFuture.completedFuture(stored.get())
                    : buckets
                        .find(bucket.name())
                        .thenCompose(
                            again ->
                                apply(
                                    again
                                        .filter(found -> found.id().equals(bucket.id()))
                                        .orElseThrow(() -> new S3Exception(S3Error.NoSuchBucket)),
                                    change,
                                    attempts - 1)));
  }
}
