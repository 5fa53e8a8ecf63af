package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.acl.BucketAcl;
import coffer.store.object.Objects;
import java.util.concurrent.CompletionStage;

/**
 * <a href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_GetObjectAcl.html">GetObjectAcl</a>
 * for general purpose buckets. Without ACLs, the bucket owner has full control.
 */
public final class GetObjectAcl implements S3Operation {
  private final Access access;
  private final Objects objects;

  public GetObjectAcl(Access access, Objects objects) {
    this.access = access;
    this.objects = objects;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    var query = call.request().query();
    var action = VersionIds.action(query, "s3:GetObjectAcl", "s3:GetObjectVersionAcl");
    return access
        .authorize(call, action, Need.READ)
        .thenCompose(
            bucket -> {
              var key = ObjectKeys.of(call.request());
              var version = VersionIds.requested(bucket, query);
              var looked = objects.info(bucket, key, version);
              return NotFound.require(access, call, bucket, key, version, looked)
                  .thenApply(
                      info -> {
                        access.confirm(call, bucket, key, action, info);
                        return S3Response.xml(
                            200, BucketAcl.ofObject(bucket, info.headers()).xml());
                      });
            });
  }
}
