package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The PUT operation of a bucket configuration, which replaces the previous one. */
public final class PutConfiguration implements S3Operation {
  private final BucketUpdate update;
  private final Access access;
  private final String action;
  private final ConfigurationKind kind;

  /**
   * @param action the required IAM action, without its service prefix
   */
  public PutConfiguration(Buckets buckets, Access access, String action, ConfigurationKind kind) {
    this.update = new BucketUpdate(buckets);
    this.access = access;
    this.action = action;
    this.kind = kind;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorizeControl(call, action)
        .thenCompose(
            bucket ->
                RequestBodies.collect(call, kind.bodyBytesMax())
                    .thenCompose(body -> put(call, bucket, body)));
  }

  private CompletionStage<S3Response> put(S3Call call, Bucket bucket, byte[] body) {
    var change = kind.put(call, bucket, body);
    return change
        .bucket()
        .map(changing -> update.apply(bucket, changing))
        .orElseGet(() -> CompletableFuture.completedFuture(bucket))
        .thenApply(stored -> change.answer());
  }
}
