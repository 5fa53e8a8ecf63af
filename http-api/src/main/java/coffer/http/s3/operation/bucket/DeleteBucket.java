package coffer.http.s3.operation.bucket;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.accesspoint.AccessPoints;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Buckets;
import java.util.concurrent.CompletionStage;

/**
 * <a href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_DeleteBucket.html">DeleteBucket</a>.
 */
public final class DeleteBucket implements S3Operation {
  private final Buckets buckets;
  private final Access access;
  private final AccessPoints points;

  public DeleteBucket(Buckets buckets, Access access, AccessPoints points) {
    this.points = points;
    this.buckets = buckets;
    this.access = access;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorizeControl(call, "DeleteBucket")
        .thenApply(points::requireNone)
        .thenCompose(buckets::delete)
        .thenApply(deleted -> S3Response.empty(204));
  }
}
