package coffer.http.s3.operation.replication;

import coffer.http.auth.S3Call;
import coffer.http.auth.admission.Admission;
import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.header.ObjectHeaders;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.wire.S3Request;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.ObjectLockConfiguration;
import coffer.store.object.Body;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Objects.EtagRule;
import coffer.store.object.ReplicaUpdate;
import coffer.store.object.TagSet;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import coffer.store.replication.LocalReplicas;
import coffer.store.replication.LocalReplicas.Write;
import coffer.store.replication.ReplicationException;
import coffer.store.replication.Revision;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The replicas of AWS's form of a rule. As on AWS, the role needs {@code s3:ReplicateObject} or
 * {@code s3:ReplicateDelete} at the destination, and tags and locks come along unless they are
 * denied.
 */
public record RoleReplicas(
    Access access,
    Admission admission,
    EncryptionDecider encryption,
    Objects objects,
    Uploads uploads,
    Clock clock)
    implements LocalReplicas {
  private static final String OBJECT = "s3:ReplicateObject";
  private static final Map<String, String> IMPLIED =
      Map.of(
          TagSet.HEADER,
          "s3:ReplicateTags",
          ObjectLock.MODE,
          "s3:PutObjectRetention",
          ObjectLock.LEGAL_HOLD,
          "s3:PutObjectLegalHold");

  @Override
  public CompletionStage<Void> put(Write write, Objects.Handle original) {
    return authorized(
        write,
        OBJECT,
        call ->
            encryption
                .forWrite(
                    write.bucket(),
                    write.key(),
                    call.caller(),
                    call.request().headers(),
                    Optional.empty())
                .thenCompose(
                    how ->
                        original.info().parts().isEmpty()
                            ? putWhole(write, call, original, how)
                            : putParts(write, call, original, how)));
  }

  @Override
  public CompletionStage<Void> update(Write write) {
    return authorized(
        write,
        OBJECT,
        call -> {
          var policies = access.on(call, write.bucket());
          var key = write.key();
          var id = write.version().versionId();
          var tags = write.headers().getOrDefault(TagSet.HEADER, "");
          boolean bypasses =
              policies
                  .refusalOf("s3:BypassGovernanceRetention", key, Optional.empty(), false)
                  .isEmpty();
          return policies
              .denials()
              .ofTagging(key, id, tags.isEmpty())
              .thenApply(
                  denial ->
                      denial.or(
                          () ->
                              policies.refusalOf("s3:ReplicateTags", key, Optional.empty(), true)))
              .thenCompose(
                  ofTags ->
                      call.changing(objects, write.bucket(), ReplicaUpdate.OPERATION)
                          .updateReplica(
                              write.bucket(),
                              new ReplicaUpdate(
                                  key,
                                  write.version(),
                                  tags,
                                  ObjectLock.of(write.headers()),
                                  bypasses,
                                  Optional.ofNullable(write.headers().get(Revision.HEADER))
                                      .map(Long::valueOf),
                                  ofTags,
                                  policies.denials().ofRetention(key, id))));
        });
  }

  @Override
  public CompletionStage<Void> putMarker(Write write) {
    return authorized(
        write,
        "s3:ReplicateDelete",
        call ->
            call.changing(objects, write.bucket(), "DeleteObject")
                .importMarker(
                    write.bucket(),
                    write.key(),
                    write.version(),
                    condition(write, call).deletionDenial()));
  }

  private <T> CompletionStage<Void> authorized(
      Write write, String action, Function<S3Call, CompletionStage<T>> work) {
    return CompletableFuture.completedStage(write)
        .thenCompose(_ -> work.apply(authorize(write, action)))
        .thenAccept(_ -> {})
        .exceptionallyCompose(
            failure -> {
              var refused = S3Errors.forClient(failure);
              return CompletableFuture.failedStage(
                  new ReplicationException(
                      refused.error().status(),
                      refused.error().code(),
                      String.valueOf(refused.getMessage())));
            });
  }

  private S3Call authorize(Write write, String action) {
    var bucket = write.bucket();
    admission.requireActiveOwner(bucket.account());
    var call =
        S3Call.internal(
            write.role(), S3Request.internal("PUT", bucket.name(), write.key(), write.headers()));
    var policies = access.on(call, bucket);
    policies.requireWrite(action, write.key());
    var denial =
        write.headers().keySet().stream()
            .flatMap(name -> Stream.ofNullable(IMPLIED.get(name)))
            .flatMap(
                implied ->
                    policies.refusalOf(implied, write.key(), Optional.empty(), true).stream())
            .findFirst();
    if (denial.isPresent()) {
      throw new S3Exception(S3Error.AccessDenied, denial.get());
    }
    if (!ObjectLock.of(write.headers()).equals(ObjectLock.NONE)
        && !ObjectLockConfiguration.isOn(bucket)) {
      throw new S3Exception(S3Error.InvalidRequest, "Bucket is missing ObjectLockConfiguration");
    }
    return call;
  }

  private WriteCondition condition(Write write, S3Call call) {
    return WriteCondition.NONE.withDeletionDenial(
        access
            .on(call, write.bucket())
            .denials()
            .ofDeletion(write.key(), write.version().versionId()));
  }

  private static Map<String, String> stored(Write write, S3Call call) {
    var headers =
        new LinkedHashMap<>(ObjectHeaders.ofRequest(write.bucket(), call.request().headers()));
    Optional.ofNullable(write.headers().get(Revision.HEADER))
        .ifPresent(revision -> headers.put(Revision.HEADER, revision));
    return write.version().in(ObjectLock.of(write.headers()).in(headers));
  }

  private CompletionStage<ObjectInfo> putWhole(
      Write write, S3Call call, Objects.Handle original, ObjectEncryption how) {
    var headers = stored(write, call);
    return body(call, original, 0, original.info().size())
        .thenCompose(
            body ->
                call.changing(objects, write.bucket(), "PutObject")
                    .put(
                        new Objects.Put(
                            write.bucket(),
                            write.key(),
                            headers,
                            how,
                            EtagRule.OPAQUE,
                            condition(write, call),
                            body,
                            call.requester())));
  }

  private CompletionStage<ObjectInfo> putParts(
      Write write, S3Call call, Objects.Handle original, ObjectEncryption how) {
    var bucket = write.bucket();
    var checksum = original.info().checksum();
    var draft =
        new Uploads.Upload(
            write.key(),
            "",
            clock.instant(),
            stored(write, call),
            how,
            EtagRule.OPAQUE,
            checksum.map(Checksum::algorithm),
            checksum.map(Checksum::type),
            write.role().arn());
    return uploads
        .create(bucket, draft, write.role())
        .thenCompose(
            upload ->
                copyParts(bucket, upload, call, original)
                    .thenCompose(
                        parts ->
                            call.changing(uploads, bucket)
                                .complete(
                                    new Uploads.Complete(
                                        bucket,
                                        upload,
                                        parts,
                                        Optional.empty(),
                                        OptionalLong.of(original.info().size()),
                                        condition(write, call),
                                        false),
                                    call.requester()))
                    .exceptionallyCompose(
                        failure ->
                            uploads
                                .abort(bucket, write.key(), upload.uploadId())
                                .handle((_, _) -> failure)
                                .thenCompose(CompletableFuture::failedStage)));
  }

  private CompletionStage<List<Uploads.ListedPart>> copyParts(
      Bucket bucket, Uploads.Upload upload, S3Call call, Objects.Handle original) {
    var listed = new ArrayList<Uploads.ListedPart>();
    CompletionStage<Void> copied = CompletableFuture.completedStage(null);
    long offset = 0;
    for (var part : original.info().parts()) {
      long from = offset;
      offset += part.size();
      copied =
          copied
              .thenCompose(_ -> body(call, original, from, part.size()))
              .thenCompose(
                  body -> uploads.putPart(bucket, upload, part.number(), body, call.requester()))
              .thenAccept(
                  stored ->
                      listed.add(
                          new Uploads.ListedPart(
                              stored.number(), stored.etag(), stored.checksum())));
    }
    return copied.thenApply(_ -> listed);
  }

  private static CompletionStage<Body> body(
      S3Call call, Objects.Handle original, long from, long length) {
    var algorithm = original.info().checksum().map(Checksum::algorithm);
    return original
        .read(from, length, call.requester())
        .thenApply(
            plaintext -> RequestBodies.ofStoredObject(call, plaintext, length, algorithm, false));
  }
}
