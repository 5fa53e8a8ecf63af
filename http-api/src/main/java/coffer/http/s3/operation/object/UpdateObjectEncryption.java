package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.http.wire.XmlBodies;
import coffer.http.wire.sse.EncryptionHeaders;
import coffer.leniency.Leniency;
import coffer.stage.RequestScope;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/**
 * <a
 * href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_UpdateObjectEncryption.html">UpdateObjectEncryption</a>
 * for general purpose buckets: puts an object version under another KMS key without writing its
 * data again.
 */
public final class UpdateObjectEncryption implements S3Operation {
  private static final int BODY_BYTES_MAX = 64 * 1024;
  private static final String MODIFYING =
      "Requests that modify an object encryption configuration require ";
  private static final Pattern KEY_ARN =
      Pattern.compile("arn:aws[-a-z0-9]*:kms:[-a-z0-9]*:([0-9]{12}):key/.{1,256}");

  private final Access access;
  private final EncryptionDecider encryption;
  private final Objects objects;

  public UpdateObjectEncryption(Access access, EncryptionDecider encryption, Objects objects) {
    this.access = access;
    this.encryption = encryption;
    this.objects = objects;
  }

  /** The new key. */
  private record Update(String keyArn, boolean bucketKey) {
    static Update parse(byte[] body) {
      var kms =
          XmlBodies.OBJECT_ENCRYPTION
              .read(body)
              .child("SSE-KMS")
              .orElseThrow(
                  () ->
                      invalid(MODIFYING + "a valid new encryption type. Valid values are SSEKMS."));
      var arn =
          kms.childText("KMSKeyArn")
              .map(String::strip)
              .filter(text -> !text.isEmpty())
              .orElseThrow(
                  () ->
                      invalid(
                          "Requests that modify an object's encryption type to SSE-KMS require an"
                              + " Amazon Web Services KMS key Amazon Resource Name (ARN)."));
      if (!KEY_ARN.matcher(arn).matches()) {
        throw invalid(
            "Requests modifying object encryption configuration to SSE-KMS require a valid target"
                + " kms key arn: Malformed ARN - "
                + (arn.startsWith("arn:") ? "not that of a KMS key" : "doesn't start with 'arn:'"));
      }
      return new Update(arn, bucketKey(kms.childText("BucketKeyEnabled").orElse("false").strip()));
    }

    private static boolean bucketKey(String text) {
      return switch (text) {
        case "true" -> true;
        case "false" -> false;
        default ->
            throw invalid(
                "The BucketKeyEnabled value isn't valid. Valid values are true or false.");
      };
    }

    /** The encryption that an object gets. It keeps its context, and both layers if it has two. */
    ObjectEncryption appliedTo(ObjectEncryption present, S3Call call) {
      if (present.algorithm() == SseAlgorithm.AWS_KMS_DSSE
          && call.allows(Leniency.UPDATE_OF_DSSE)) {
        return present.withKey(keyArn);
      }
      present.requireUpdatable();
      return new ObjectEncryption(
          SseAlgorithm.AWS_KMS, Optional.of(keyArn), bucketKey, present.userContext());
    }
  }

  /** Fails unless a key belongs to the account of the bucket. */
  static void requireOwnKey(Bucket bucket, String keyArn) {
    var account = KEY_ARN.matcher(keyArn);
    if (!account.matches() || !account.group(1).equals(bucket.account())) {
      throw new S3Exception(
          S3Error.AccessDenied, "The KMS key must be from the same account as the bucket");
    }
  }

  /** Authorizes a change of encryption, which policies see as a write with the new one. */
  static CompletionStage<Bucket> authorize(Access access, S3Call call, ObjectEncryption changed) {
    var headers =
        call.request().headers().with(EncryptionHeaders.ALGORITHM, changed.algorithm().wireName());
    var withKey =
        changed.kmsKeyArn().map(arn -> headers.with(EncryptionHeaders.KEY_ID, arn)).orElse(headers);
    var write = call.with(call.request().with(withKey));
    return access
        .authorize(write, "s3:UpdateObjectEncryption", Need.WRITE)
        .thenCompose(_ -> access.authorize(write, "s3:PutObject", Need.WRITE));
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorizeKeysLater(call, Need.WRITE)
        .thenCompose(
            unsure ->
                RequestBodies.collect(call, BODY_BYTES_MAX)
                    .thenApply(Update::parse)
                    .thenCompose(
                        update ->
                            expected(call, unsure, update)
                                .thenCompose(
                                    asked ->
                                        authorize(access, call, asked)
                                            .thenCompose(
                                                bucket -> update(call, bucket, update, asked)))));
  }

  /**
   * The encryption to authorize, which depends on that of the object. The caller may have no
   * permission at all, so errors about the object must wait.
   */
  private CompletionStage<ObjectEncryption> expected(S3Call call, Bucket bucket, Update update) {
    var usual = ObjectEncryption.kms(update.keyArn(), update.bucketKey());
    return CompletableFuture.completedFuture(call.request())
        .thenCompose(
            request ->
                RequestScope.keep(
                    objects.info(
                        bucket,
                        ObjectKeys.of(request),
                        VersionIds.requested(bucket, request.query()))))
        .thenApply(
            found -> found.map(info -> update.appliedTo(info.encryption(), call)).orElse(usual))
        .exceptionally(_ -> usual);
  }

  private CompletionStage<S3Response> update(
      S3Call call, Bucket bucket, Update update, ObjectEncryption authorized) {
    call.requireSignatureFor(SseAlgorithm.AWS_KMS);
    var key = ObjectKeys.of(call.request());
    var version = VersionIds.requested(bucket, call.request().query());
    return require(call, bucket, key, version, objects.info(bucket, key, version))
        .thenCompose(
            present -> {
              requireOwnKey(bucket, update.keyArn());
              if (!update.appliedTo(present.encryption(), call).equals(authorized)) {
                throw new S3Exception(S3Error.ConditionalRequestConflict);
              }
              return encryption.forUpdate(
                  bucket, key, call.caller().principal(), present.encryption(), authorized);
            })
        .thenCompose(
            changed ->
                require(
                    call,
                    bucket,
                    key,
                    version,
                    objects.rewrap(
                        bucket,
                        key,
                        version,
                        changed,
                        call.requester(),
                        call.allows(Leniency.UPDATE_OF_LOCKED_VERSION))))
        .thenApply(
            info ->
                S3Response.empty(200)
                    .withAll(VersionIds.ofRead(bucket, info))
                    .with(audited(info.encryption())));
  }

  private CompletionStage<ObjectInfo> require(
      S3Call call,
      Bucket bucket,
      String key,
      Optional<String> version,
      CompletionStage<Optional<ObjectInfo>> looking) {
    return NotFound.requireObject(access, call, bucket, key, version, looking);
  }

  private static S3Response.Audited audited(ObjectEncryption now) {
    var kms =
        Map.of(
            "KMSKeyArn", now.kmsKeyArn().orElse(""),
            "BucketKeyEnabled", now.bucketKey());
    return new S3Response.Audited(
        Map.of("ObjectEncryption", Map.of("SSE-KMS", kms)), Map.of(), Map.of());
  }

  private static S3Exception invalid(String message) {
    return new S3Exception(S3Error.InvalidRequest, message);
  }
}
