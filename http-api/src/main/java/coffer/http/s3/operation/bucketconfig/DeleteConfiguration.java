package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** The removal of a bucket configuration. Succeeds if there is none, too. */
public final class DeleteConfiguration implements S3Operation {
  private final BucketUpdate update;
  private final Access access;
  private final String action;
  private final UnaryOperator<Bucket> without;

  /**
   * @param action the required IAM action, without its service prefix
   * @param without removes the configuration
   */
  public DeleteConfiguration(
      Buckets buckets, Access access, String action, UnaryOperator<Bucket> without) {
    this.update = new BucketUpdate(buckets);
    this.access = access;
    this.action = action;
    this.without = without;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorizeControl(call, action)
        .thenCompose(
            bucket ->
                update.apply(bucket, now -> CompletableFuture.completedFuture(without.apply(now))))
        .thenApply(stored -> S3Response.empty(204));
  }
}
