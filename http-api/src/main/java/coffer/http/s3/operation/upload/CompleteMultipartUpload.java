package coffer.http.s3.operation.upload;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.header.ChecksumHeaders;
import coffer.http.s3.header.EntityTags;
import coffer.http.s3.header.EtagRules;
import coffer.http.s3.header.LifecycleHeaders;
import coffer.http.s3.header.NumberParameters;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.header.WriteConditions;
import coffer.http.s3.operation.EarlyHeaders;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.operation.object.RequestProvenance;
import coffer.http.wire.BodyBufferBudget;
import coffer.http.wire.Headers;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.http.wire.sse.CustomerKeyRules;
import coffer.store.bucket.BlockedEncryption;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.object.CompletionDigest;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Uploads;
import coffer.store.object.Uploads.Complete;
import coffer.store.object.Uploads.ListedPart;
import coffer.store.object.Uploads.Upload;
import coffer.store.text.XmlWriter;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** CompleteMultipartUpload: assembles the object from its parts, or changes nothing. */
public final class CompleteMultipartUpload implements S3Operation {
  static final String OBJECT_SIZE = "x-amz-mp-object-size";

  private final Access access;
  private final EncryptionDecider encryption;
  private final Uploads uploads;

  public CompleteMultipartUpload(Access access, EncryptionDecider encryption, Uploads uploads) {
    this.access = access;
    this.encryption = encryption;
    this.uploads = uploads;
  }

  @Override
  public boolean isLongRunning() {
    return true;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return handle(call, new EarlyHeaders());
  }

  /**
   * Offers no headers, so the response waits for the commit, which assigns the version ID. That
   * moves no data, and a client that gives up gets the same answer to its retry.
   */
  @Override
  public CompletionStage<S3Response> handle(S3Call call, EarlyHeaders early) {
    return access
        .authorize(call, "s3:PutObject", Need.WRITE)
        .thenCompose(
            bucket ->
                LifecycleHeaders.of(bucket, ObjectKeys.of(call.request()))
                    .thenCompose(lifecycle -> complete(call, bucket, lifecycle)));
  }

  private CompletionStage<S3Response> complete(
      S3Call call, Bucket bucket, LifecycleHeaders lifecycle) {
    var request = call.request();
    var headers = request.headers();
    var key = ObjectKeys.of(request);
    var id = UploadRequest.uploadId(request.query());
    var condition = WriteConditions.ofPut(headers);
    var size = size(headers);
    return RequestBodies.collect(withoutObjectChecksums(call), BodyBufferBudget.BODY_BYTES_MAX)
        .thenApply(body -> body.length == 0 ? List.<ListedPart>of() : CompleteRequest.parse(body))
        .thenCompose(
            parts ->
                uploads
                    .find(bucket, key, id)
                    .thenCompose(
                        found -> {
                          if (parts.isEmpty()) {
                            throw found.isEmpty()
                                ? UploadRequest.noSuchUpload(id)
                                : CompleteRequest.withoutParts();
                          }
                          found.ifPresent(upload -> requireFit(call, bucket, upload));
                          var upload = found.orElseGet(() -> unknownUpload(bucket, key, id));
                          requireAlgorithm(upload, parts);
                          var denial =
                              RequestProvenance.deletionDenial(
                                  access, call, bucket, key, upload.headers());
                          return commit(
                              call,
                              lifecycle,
                              found.isPresent(),
                              new Complete(
                                  bucket,
                                  upload,
                                  parts,
                                  ChecksumHeaders.ofWhole(headers, upload.checksumType()),
                                  size,
                                  condition.withDeletionDenial(denial),
                                  bucket.kind() == BucketKind.DIRECTORY));
                        }));
  }

  /**
   * A checksum tells about the content, and so does whether one matches. Both take the right to
   * decrypt or the SSE-C key.
   *
   * @param open whether the upload is in progress; otherwise the request may repeat its completion
   */
  private CompletionStage<S3Response> commit(
      S3Call call, LifecycleHeaders lifecycle, boolean open, Complete asked) {
    var bucket = asked.bucket();
    var changing = call.changing(uploads, bucket);
    boolean withChecksums =
        asked.upload().checksumAlgorithm().isPresent()
            || asked.checksum().isPresent()
            || asked.parts().stream().anyMatch(part -> part.checksum().isPresent());
    if (open) {
      CustomerKeyRules.requireForUpload(
          asked.upload().encryption(), call.requester().customerKey(), withChecksums);
    }
    var completed =
        withChecksums
            ? encryption
                .authorizeParts(bucket, asked.upload(), call.caller())
                .thenCompose(_ -> changing.complete(asked, call.requester()))
            : changing.complete(asked, call.requester());
    return completed.thenCompose(
        info -> answer(call, bucket, lifecycle, info, withChecksums && !open));
  }

  /**
   * @param guessed whether the request repeats a completion with checksums, which was compared
   *     before the object's key was known
   */
  private CompletionStage<S3Response> answer(
      S3Call call, Bucket bucket, LifecycleHeaders lifecycle, ObjectInfo info, boolean guessed) {
    boolean lacksKey = CustomerKeyRules.lacksKey(info.encryption(), call.requester().customerKey());
    return access
        .authorizeChecksums(call, bucket, info.key(), info.encryption())
        .handle(
            (_, refusal) -> {
              if (guessed && (lacksKey || (refusal != null && encryption.partsRequireDecrypt()))) {
                // A repetition with other checksums gets the same answer.
                throw CompletionDigest.notRepeated();
              }
              // The object is stored, so a refusal of KMS costs only the checksum.
              return response(call.request(), bucket, info, !lacksKey && refusal == null)
                  .withAll(VersionIds.ofWrite(info))
                  .withAll(expiration(bucket, lifecycle, info));
            });
  }

  /** Returns the expiration header, which this operation omits for directory buckets. */
  private static Map<String, String> expiration(
      Bucket bucket, LifecycleHeaders lifecycle, ObjectInfo info) {
    var headers = new LinkedHashMap<String, String>();
    if (bucket.kind() == BucketKind.GENERAL_PURPOSE) {
      lifecycle.addExpiration(headers, info);
    }
    return headers;
  }

  private static OptionalLong size(Headers headers) {
    var text = headers.first(OBJECT_SIZE);
    return text.isPresent()
        ? OptionalLong.of(NumberParameters.atLeastZero(OBJECT_SIZE, text.get()))
        : OptionalLong.empty();
  }

  /**
   * Creates a placeholder for an unknown upload. A previous attempt of the client may have
   * completed it, and the response may have been lost. The store recognizes this by the upload ID
   * and ignores all other fields.
   */
  private static Upload unknownUpload(Bucket bucket, String key, String id) {
    return new Upload(
        key,
        id,
        Instant.EPOCH,
        Map.of(),
        ObjectEncryption.SSE_S3,
        EtagRules.of(bucket, ObjectEncryption.SSE_S3),
        Optional.empty(),
        Optional.empty(),
        "");
  }

  /** Checks that the request fits the upload in progress, and that the bucket still takes it. */
  private void requireFit(S3Call call, Bucket bucket, Upload upload) {
    var headers = call.request().headers();
    var algorithm = upload.encryption().algorithm();
    RequestProvenance.authorize(access, call, bucket, upload.key(), upload.headers());
    call.requireSignatureFor(algorithm);
    BlockedEncryption.requireAllowed(bucket, algorithm == SseAlgorithm.CUSTOMER);
    requireSameType(upload, headers);
    ChecksumHeaders.ofWhole(headers, upload.checksumType())
        .ifPresent(whole -> requireAnnounced(upload, whole));
  }

  static void requireSameType(Upload upload, Headers headers) {
    var asked = ChecksumHeaders.type(headers);
    if (asked.isPresent() && !asked.equals(upload.checksumType())) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "The upload was created using the "
              + upload.checksumType().map(Enum::name).orElse("null")
              + " checksum mode. The complete request must use the same checksum mode.");
    }
  }

  /**
   * S3 takes a checksum of the object that the upload did not announce only by its first five
   * algorithms.
   */
  private static void requireAnnounced(Upload upload, Checksum whole) {
    boolean required =
        switch (whole.algorithm()) {
          case CRC32, CRC32C, CRC64NVME, SHA1, SHA256 -> false;
          case SHA512, MD5, XXHASH64, XXHASH3, XXHASH128 -> true;
        };
    if (required && upload.checksumAlgorithm().isEmpty()) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "%s needs an upload that was created with %s: %s."
              .formatted(whole.algorithm().header(), ChecksumHeaders.ALGORITHM, whole.algorithm()));
    }
  }

  private static void requireAlgorithm(Upload upload, List<ListedPart> parts) {
    boolean composite = upload.checksumType().filter(Checksum.Type.COMPOSITE::equals).isPresent();
    for (var part : parts) {
      UploadPart.requireSame(upload.checksumAlgorithm(), part.checksum().map(Checksum::algorithm));
      if (composite && part.checksum().isEmpty()) {
        throw new S3Exception(
            S3Error.InvalidRequest,
            "The upload was created using a %s checksum. The complete request must include the"
                    .formatted(
                        upload.checksumAlgorithm().map(ChecksumAlgorithm::wireName).orElse(""))
                + " checksum for each part. It was missing for part %d in the request."
                    .formatted(part.number()));
      }
    }
  }

  /** Removes the checksum headers, which refer to the object and not to the request body. */
  static S3Call withoutObjectChecksums(S3Call call) {
    var request = call.request();
    var kept = new LinkedHashMap<>(request.headers().values());
    kept.keySet().removeIf(name -> name.startsWith("x-amz-checksum-"));
    if (!request.headers().has("x-amz-trailer")) {
      kept.remove("x-amz-sdk-checksum-algorithm");
    }
    return call.with(request.with(new Headers(kept)));
  }

  private static S3Response response(
      S3Request request, Bucket bucket, ObjectInfo info, boolean withChecksum) {
    var location =
        (request.tls() ? "https://" : "http://")
            + request.headers().first("host").orElse("localhost")
            + request.rawPath();
    var xml = XmlWriter.document("CompleteMultipartUploadResult");
    xml.text("Location", location);
    xml.text("Bucket", bucket.name());
    xml.text("Key", info.key());
    xml.text("ETag", EntityTags.quoted(info.etag()));
    if (withChecksum) {
      ChecksumHeaders.writeWithType(xml, info.checksum());
    }
    return S3Response.xml(200, xml.bytes())
        .withAll(EncryptionDecider.describe(info.encryption(), request.headers()));
  }
}
