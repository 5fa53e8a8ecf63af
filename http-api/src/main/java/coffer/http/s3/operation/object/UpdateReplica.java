package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.lock.ObjectLock;
import coffer.store.object.Objects;
import coffer.store.object.ReplicaUpdate;
import coffer.store.object.TagSet;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * UpdateReplica, an operation of Coffer: gives a version the tags and the lock that it has by now
 * at another site. It takes the parameters of ImportObject, and no body.
 */
public record UpdateReplica(Access access, Objects objects, Clock clock) implements S3Operation {
  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorize(call, RequestProvenance.REPLICATE_OBJECT, Need.WRITE)
        .thenCompose(
            bucket -> update(call, bucket).thenCompose(update -> store(call, bucket, update)));
  }

  private CompletionStage<S3Response> store(S3Call call, Bucket bucket, ReplicaUpdate update) {
    return call.changing(objects, bucket, ReplicaUpdate.OPERATION)
        .updateReplica(bucket, update)
        .thenApply(
            done -> S3Response.empty(200).with(VersionIds.HEADER, update.version().versionId()));
  }

  private CompletionStage<ReplicaUpdate> update(S3Call call, Bucket bucket) {
    var key = ObjectKeys.of(call.request());
    var version = RequestProvenance.ofObject(call, clock);
    access.on(call, bucket).requireWrite("s3:ReplicateTags", key);
    var tags =
        call.request()
            .headers()
            .first(TagSet.HEADER)
            .map(TagSet::ofRequest)
            .map(TagSet::header)
            .orElse("");
    var lock = RequestLock.add(access, call, bucket, key, clock, version.in(Map.of()));
    boolean bypass =
        access.permits(
            call,
            bucket,
            key,
            Optional.of(version.versionId()),
            "s3:BypassGovernanceRetention",
            Need.WRITE);
    var revision = RequestProvenance.revision(call);
    var denials = access.on(call, bucket).denials();
    var ofRetention = denials.ofRetention(key, version.versionId());
    return denials
        .ofTagging(key, version.versionId(), tags.isEmpty())
        .thenApply(
            ofTags ->
                new ReplicaUpdate(
                    key,
                    version,
                    tags,
                    ObjectLock.of(lock),
                    bypass,
                    revision,
                    ofTags,
                    ofRetention));
  }
}
