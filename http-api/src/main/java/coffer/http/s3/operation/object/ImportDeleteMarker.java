package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.object.Objects;
import java.time.Clock;
import java.util.concurrent.CompletionStage;

/** ImportDeleteMarker, an operation of Coffer: adds a delete marker with a given id and time. */
public final class ImportDeleteMarker implements S3Operation {
  private final Access access;
  private final Objects objects;
  private final Clock clock;

  public ImportDeleteMarker(Access access, Objects objects, Clock clock) {
    this.access = access;
    this.objects = objects;
    this.clock = clock;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorize(call, "s3:DeleteObject", Need.WRITE)
        .thenCompose(
            bucket -> {
              var key = ObjectKeys.of(call.request());
              access.on(call, bucket).requireWrite(RequestProvenance.ACTION, key);
              var marker =
                  RequestProvenance.marked(
                      access,
                      call,
                      bucket,
                      key,
                      "s3:ReplicateDelete",
                      RequestProvenance.parse(call.request().query(), "", clock));
              var denial = access.on(call, bucket).denials().ofDeletion(key, marker.versionId());
              return call.changing(objects, bucket, "DeleteObject")
                  .importMarker(bucket, key, marker, denial)
                  .thenApply(
                      done ->
                          S3Response.empty(204)
                              .with(VersionIds.HEADER, marker.versionId())
                              .with(VersionIds.DELETE_MARKER, "true"));
            });
  }
}
