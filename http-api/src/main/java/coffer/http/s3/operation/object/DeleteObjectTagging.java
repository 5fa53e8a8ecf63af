package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.object.Objects;
import coffer.store.object.TagSet;
import java.util.concurrent.CompletionStage;

/**
 * <a
 * href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_DeleteObjectTagging.html">DeleteObjectTagging</a>
 * for general purpose buckets.
 */
public final class DeleteObjectTagging implements S3Operation {
  private final Access access;
  private final Objects objects;

  public DeleteObjectTagging(Access access, Objects objects) {
    this.access = access;
    this.objects = objects;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorize(
            call,
            VersionIds.action(
                call.request().query(), "s3:DeleteObjectTagging", "s3:DeleteObjectVersionTagging"),
            Need.WRITE)
        .thenCompose(
            bucket -> PutObjectTagging.store(access, objects, call, bucket, TagSet.NONE, 204));
  }
}
