package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.http.wire.Tagging;
import coffer.store.bucket.Bucket;
import coffer.store.object.Objects;
import coffer.store.object.TagSet;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * <a
 * href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_PutObjectTagging.html">PutObjectTagging</a>
 * for general purpose buckets: replaces all tags of the object.
 */
public final class PutObjectTagging implements S3Operation {
  private static final int BODY_BYTES_MAX = 64 * 1024;

  private final Access access;
  private final Objects objects;

  public PutObjectTagging(Access access, Objects objects) {
    this.access = access;
    this.objects = objects;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    var action =
        VersionIds.action(
            call.request().query(), "s3:PutObjectTagging", "s3:PutObjectVersionTagging");
    // Policies may have conditions on the tags, which are in the body.
    return access
        .authorizeKeysLater(call, Need.WRITE)
        .thenCompose(unsure -> RequestBodies.collect(call, BODY_BYTES_MAX))
        .thenApply(body -> Tagging.parse(body, TagSet.OF_OBJECT_MAX))
        .thenCompose(
            tags ->
                access
                    .authorize(call, action, Need.WRITE, Optional.of(tags))
                    .thenCompose(bucket -> store(access, objects, call, bucket, tags, 200)));
  }

  /** Replaces the tags of the object or of the version in the request. */
  static CompletionStage<S3Response> store(
      Access access, Objects objects, S3Call call, Bucket bucket, TagSet tags, int status) {
    var key = ObjectKeys.of(call.request());
    var version = VersionIds.requested(bucket, call.request().query());
    var operation =
        call.request().method().equals("DELETE") ? "DeleteObjectTagging" : "PutObjectTagging";
    var tagged = call.changing(objects, bucket, operation).tag(bucket, key, version, tags);
    return NotFound.requireObject(access, call, bucket, key, version, tagged)
        .thenApply(info -> S3Response.empty(status).withAll(VersionIds.ofRead(bucket, info)));
  }
}
