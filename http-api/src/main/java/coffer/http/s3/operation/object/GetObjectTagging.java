package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.object.Objects;
import coffer.store.object.TagSet;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * <a
 * href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_GetObjectTagging.html">GetObjectTagging</a>
 * for general purpose buckets.
 */
public final class GetObjectTagging implements S3Operation {
  private final Access access;
  private final Objects objects;

  public GetObjectTagging(Access access, Objects objects) {
    this.access = access;
    this.objects = objects;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    var query = call.request().query();
    return access
        .authorize(
            call,
            VersionIds.action(query, "s3:GetObjectTagging", "s3:GetObjectVersionTagging"),
            Need.READ)
        .thenCompose(
            bucket -> {
              var key = ObjectKeys.of(call.request());
              var version = VersionIds.requested(bucket, query);
              var looked = objects.info(bucket, key, version);
              return NotFound.requireObject(access, call, bucket, key, version, looked)
                  .thenApply(
                      info ->
                          S3Response.xml(200, sorted(TagSet.of(info)).xml())
                              .withAll(VersionIds.ofRead(bucket, info)));
            });
  }

  /** The order of tags has no meaning in S3; clients compare them sorted. */
  private static TagSet sorted(TagSet tags) {
    return new TagSet(new TreeMap<>(tags.tags()));
  }
}
