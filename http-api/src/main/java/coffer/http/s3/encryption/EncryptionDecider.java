package coffer.http.s3.encryption;

import coffer.http.auth.Caller;
import coffer.http.auth.SessionEncryption;
import coffer.http.auth.SessionTicket;
import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.s3.encryption.EncryptionOutcome.Refuse;
import coffer.http.s3.encryption.EncryptionOutcome.Use;
import coffer.http.wire.Headers;
import coffer.http.wire.sse.CustomerKeyHeaders;
import coffer.http.wire.sse.EncryptionContextHeader;
import coffer.http.wire.sse.EncryptionHeaders;
import coffer.kms.envelope.CustomerKey;
import coffer.kms.key.KmsException;
import coffer.kms.service.S3Keys;
import coffer.policy.Principal;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.store.bucket.BlockedEncryption;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketEncryption;
import coffer.store.bucket.BucketKind;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.object.Uploads.Upload;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * The decision about the encryption of a request: applies {@link EncryptionRules}, and resolves and
 * checks KMS keys.
 */
public final class EncryptionDecider {
  private static final String GENERATE = "kms:GenerateDataKey";
  private static final String DECRYPT = "kms:Decrypt";
  private static final Set<KmsException.Code> UNUSABLE_KEY_CODES =
      Set.of(
          KmsException.Code.DisabledException,
          KmsException.Code.KMSInvalidStateException,
          KmsException.Code.NotFoundException);

  private final S3Keys keys;
  private final boolean partsRequireDecrypt;

  /** A decider with the rules of AWS. */
  public EncryptionDecider(S3Keys keys) {
    this(keys, true);
  }

  /**
   * @param partsRequireDecrypt whether {@link #authorizeParts} is in force
   */
  public EncryptionDecider(S3Keys keys, boolean partsRequireDecrypt) {
    this.keys = keys;
    this.partsRequireDecrypt = partsRequireDecrypt;
  }

  /**
   * Determines the encryption for PutObject and CreateMultipartUpload. Fails with S3Exception or
   * KmsException.
   *
   * @param customerKey the key parsed by {@link CustomerKeyHeaders#OBJECT}
   */
  public CompletionStage<ObjectEncryption> forWrite(
      Bucket bucket,
      String key,
      Caller caller,
      Headers headers,
      Optional<CustomerKey> customerKey) {
    return encrypt(
        bucket,
        key,
        caller,
        headers,
        customerKey,
        EncryptionCase.Request.WRITE,
        sessionSetting(caller));
  }

  /** Determines the encryption for the destination of CopyObject. */
  public CompletionStage<ObjectEncryption> forCopy(
      Bucket bucket,
      String key,
      Caller caller,
      Headers headers,
      Optional<CustomerKey> customerKey) {
    return encrypt(
        bucket, key, caller, headers, customerKey, EncryptionCase.Request.COPY, Optional.empty());
  }

  /**
   * Checks the keys for UpdateObjectEncryption. The caller needs the permissions that AWS demands:
   * to decrypt under the present key and to encrypt under the new one.
   *
   * @param asked with the new key
   * @return the new encryption
   */
  public CompletionStage<ObjectEncryption> forUpdate(
      Bucket bucket,
      String key,
      Principal caller,
      ObjectEncryption present,
      ObjectEncryption asked) {
    CompletionStage<String> readable =
        present.kmsKeyArn().isEmpty()
            ? CompletableFuture.completedFuture("")
            : usable(
                present.kmsKeyArn().get(),
                caller,
                Set.of(DECRYPT, "kms:ReEncryptFrom"),
                EncryptionContexts.of(bucket, key, present));
    return readable
        .thenCompose(
            old ->
                usable(
                    asked.kmsKeyArn().orElseThrow(),
                    caller,
                    Set.of(GENERATE, DECRYPT, "kms:Encrypt", "kms:ReEncryptTo"),
                    EncryptionContexts.of(bucket, key, asked)))
        .thenApply(asked::withKey);
  }

  /**
   * Requires {@code kms:Decrypt} on the key of an upload, as AWS does for each part, and for a
   * completion with checksums. Fails with KmsException.
   */
  public CompletionStage<Void> authorizeParts(Bucket bucket, Upload upload, Caller caller) {
    var keyArn = upload.encryption().kmsKeyArn();
    if (keyArn.isEmpty() || !partsRequireDecrypt) {
      return CompletableFuture.completedFuture(null);
    }
    var context = EncryptionContexts.of(bucket, upload.key(), upload.encryption());
    return usable(keyArn.get(), caller.keyUser(bucket), Set.of(DECRYPT), context)
        .thenAccept(arn -> {});
  }

  /** Whether {@link #authorizeParts} is in force. */
  public boolean partsRequireDecrypt() {
    return partsRequireDecrypt;
  }

  /** Whether the KMS key is {@code aws/s3}. */
  public boolean usesManagedKey(ObjectEncryption encryption) {
    return encryption.kmsKeyArn().filter(keys::isManaged).isPresent();
  }

  /** Checks the headers of UploadPart and UploadPartCopy, which support only those of SSE-C. */
  public void forPart(Bucket bucket, Headers headers) {
    check(bucket, headers, EncryptionCase.Request.PART);
    BlockedEncryption.requireAllowed(bucket, CustomerKeyHeaders.OBJECT.in(headers));
  }

  /**
   * Checks the headers of UploadPartCopy. For directory buckets, the upload's encryption must equal
   * the bucket's default.
   */
  public void forPartCopy(Bucket bucket, ObjectEncryption upload, Headers headers) {
    forPart(bucket, headers);
    if (bucket.kind() == BucketKind.DIRECTORY
        && upload.algorithm() != bucket.encryption().algorithm()) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "The encryption settings of the multipart upload must match the default encryption of"
              + " the bucket.");
    }
  }

  /**
   * Checks the headers of GetObject, HeadObject and GetObjectAttributes, which support only those
   * of SSE-C.
   */
  public void forRead(Bucket bucket, Headers headers) {
    check(bucket, headers, EncryptionCase.Request.READ);
  }

  /**
   * Determines the encryption settings in the headers of CreateSession. Checks that the caller may
   * use the KMS key that the session will need, because the requests of the session carry no IAM
   * identity.
   */
  public CompletionStage<SessionEncryption> forSession(
      Bucket bucket, Caller caller, Headers headers, SessionTicket.Mode mode) {
    var asked =
        EncryptionClassifier.of(
            bucket,
            EncryptionCase.Request.SESSION,
            bucket.encryption().algorithm(),
            EncryptionHeaders.parse(headers));
    var use =
        switch (EncryptionRules.decide(asked)) {
          case Refuse refuse -> throw refuse.exception(headers);
          case Use chosen -> chosen;
        };
    Optional<ObjectEncryption> explicit =
        switch (use) {
          case SSE_S3 -> Optional.of(ObjectEncryption.SSE_S3);
          case PINNED_KEY -> Optional.of(pinned(bucket, true));
          case SETTING, NAMED_KEY, MANAGED_KEY, CUSTOMER_KEY, NOTHING -> Optional.empty();
        };
    var keyArn = explicit.orElseGet(() -> directoryDefault(bucket, true)).kmsKeyArn();
    if (keyArn.isEmpty()) {
      return CompletableFuture.completedFuture(new SessionEncryption(explicit, false));
    }
    return usable(
            keyArn.get(),
            caller.principal(),
            mode.keyActions(),
            EncryptionContexts.ofDirectory(bucket))
        .handle(
            (usable, failure) -> {
              if (failure != null && !(explicit.isEmpty() && isUnusableKey(failure))) {
                throw new CompletionException(S3Errors.cause(failure));
              }
              return new SessionEncryption(explicit, failure == null);
            });
  }

  /**
   * Whether the key is disabled, pending deletion or deleted. This affects objects that need the
   * key, but not the session itself, because SDKs also create sessions to configure or delete the
   * bucket.
   */
  private static boolean isUnusableKey(Throwable failure) {
    return S3Errors.cause(failure) instanceof KmsException refusal
        && UNUSABLE_KEY_CODES.contains(refusal.code());
  }

  /** The effective encryption of a session, for the response of CreateSession. */
  public static ObjectEncryption ofSession(Bucket bucket, Optional<ObjectEncryption> setting) {
    return setting.orElseGet(() -> directoryDefault(bucket, true));
  }

  /**
   * Determines the bucket's new default encryption for PutBucketEncryption.
   *
   * @param asked algorithm, key and bucket key flag of the XML, in the form of headers
   */
  public CompletionStage<BucketEncryption> forBucket(
      Bucket bucket, Principal caller, EncryptionHeaders asked) {
    var cell =
        EncryptionClassifier.of(
            bucket, EncryptionCase.Request.BUCKET_DEFAULT, bucket.encryption().algorithm(), asked);
    boolean bucketKey = cell.bucketKey() == EncryptionCase.BucketKey.TRUE;
    var pinned = bucket.encryption().pinnedKeyArn();
    return switch (EncryptionRules.decide(cell)) {
      case Refuse refuse -> throw refuse.exception();
      case Use use ->
          switch (use) {
            case SSE_S3, SETTING, CUSTOMER_KEY, NOTHING ->
                CompletableFuture.completedFuture(
                    new BucketEncryption(SseAlgorithm.AES256, Optional.empty(), bucketKey, pinned));
            // General purpose buckets: the key is not checked before an object needs it.
            case MANAGED_KEY, NAMED_KEY, PINNED_KEY ->
                bucket.kind() == BucketKind.GENERAL_PURPOSE
                    ? CompletableFuture.completedFuture(
                        new BucketEncryption(algorithm(asked), asked.keyId(), bucketKey, pinned))
                    : pin(bucket, caller, asked.keyId().orElseThrow());
          };
    };
  }

  private CompletionStage<BucketEncryption> pin(Bucket bucket, Principal caller, String keyId) {
    return usable(keyId, caller, Set.of(GENERATE, DECRYPT), EncryptionContexts.ofDirectory(bucket))
        .thenApply(
            arn -> {
              // A bucket that is already pinned to this key keeps it, because its objects need it.
              if (keys.isManaged(arn)
                  && !bucket.encryption().pinnedKeyArn().equals(Optional.of(arn))) {
                throw EncryptionErrors.KEY_MANAGED.exception();
              }
              return new BucketEncryption(
                  SseAlgorithm.AWS_KMS, Optional.of(keyId), true, Optional.of(arn));
            });
  }

  /** The response headers that describe the encryption of an object. */
  public static Map<String, String> describe(ObjectEncryption encryption, Headers request) {
    return encryption.algorithm() == SseAlgorithm.CUSTOMER
        ? CustomerKeyHeaders.responseHeaders(request)
        : describe(encryption);
  }

  /** The response headers that describe the encryption of a session, which cannot be SSE-C. */
  public static Map<String, String> describe(ObjectEncryption encryption) {
    var headers = new LinkedHashMap<String, String>();
    headers.put(EncryptionHeaders.ALGORITHM, encryption.algorithm().wireName());
    encryption.kmsKeyArn().ifPresent(arn -> headers.put(EncryptionHeaders.KEY_ID, arn));
    if (encryption.bucketKey()) {
      headers.put(EncryptionHeaders.BUCKET_KEY, "true");
    }
    return headers;
  }

  private static void check(Bucket bucket, Headers headers, EncryptionCase.Request request) {
    var asked =
        EncryptionClassifier.of(
            bucket, request, bucket.encryption().algorithm(), EncryptionHeaders.parse(headers));
    switch (EncryptionRules.decide(asked)) {
      case Refuse refuse -> throw refuse.exception(headers);
      case Use nothing -> {}
    }
  }

  private CompletionStage<ObjectEncryption> encrypt(
      Bucket bucket,
      String key,
      Caller caller,
      Headers headers,
      Optional<CustomerKey> customerKey,
      EncryptionCase.Request request,
      Optional<ObjectEncryption> session) {
    var parsed = EncryptionHeaders.parse(headers);
    BlockedEncryption.requireAllowed(bucket, parsed.customerKey(), caller.principal(), key);
    boolean copy = request == EncryptionCase.Request.COPY;
    var setting = session.map(ObjectEncryption::algorithm).orElse(bucket.encryption().algorithm());
    var asked = EncryptionClassifier.of(bucket, request, setting, parsed);
    return switch (EncryptionRules.decide(asked)) {
      case Refuse refuse -> CompletableFuture.failedFuture(refuse.exception(headers));
      case Use.CUSTOMER_KEY ->
          CompletableFuture.completedFuture(
              ObjectEncryption.customer(customerKey.orElseThrow().seal()));
      case Use use ->
          bucket.kind() == BucketKind.DIRECTORY
              ? CompletableFuture.completedFuture(directory(bucket, use, session, !copy))
              : general(bucket, key, caller, parsed, asked.bucketKey(), use);
    };
  }

  /** Directory buckets need no look-up, because the pinned key was checked when it was set. */
  private static ObjectEncryption directory(
      Bucket bucket, Use use, Optional<ObjectEncryption> session, boolean bucketKey) {
    return switch (use) {
      case SSE_S3 -> ObjectEncryption.SSE_S3;
      case PINNED_KEY -> pinned(bucket, bucketKey);
      case SETTING -> session.orElseGet(() -> directoryDefault(bucket, bucketKey));
      case NAMED_KEY, MANAGED_KEY, CUSTOMER_KEY, NOTHING ->
          throw new IllegalStateException("unexpected outcome for a directory bucket: " + use);
    };
  }

  private CompletionStage<ObjectEncryption> general(
      Bucket bucket,
      String key,
      Caller caller,
      EncryptionHeaders headers,
      EncryptionCase.BucketKey asked,
      Use use) {
    var keyId =
        switch (use) {
          case NAMED_KEY -> headers.keyId();
          case SETTING -> bucket.encryption().kmsMasterKeyId();
          case MANAGED_KEY, SSE_S3, PINNED_KEY, CUSTOMER_KEY, NOTHING -> Optional.<String>empty();
        };
    var algorithm =
        switch (use) {
          case SETTING -> bucket.encryption().algorithm();
          case NAMED_KEY, MANAGED_KEY -> algorithm(headers);
          case SSE_S3, PINNED_KEY, CUSTOMER_KEY, NOTHING -> SseAlgorithm.AES256;
        };
    if (!algorithm.usesKms()) {
      return CompletableFuture.completedFuture(ObjectEncryption.SSE_S3);
    }
    // DSSE-KMS does not support bucket keys and ignores the header.
    boolean bucketKey =
        algorithm == SseAlgorithm.AWS_KMS
            && switch (asked) {
              case TRUE -> true;
              case FALSE, MALFORMED -> false;
              case ABSENT -> bucket.encryption().bucketKeyEnabled();
            };
    var own = bucketKey ? bucket.arn() : bucket.arn() + "/" + key;
    var sent = headers.context().flatMap(EncryptionContextHeader::decode).orElse(Map.of());
    var userContext = new LinkedHashMap<>(sent);
    var reserved = userContext.remove(EncryptionContextHeader.GENERAL_PAIR);
    // Policies read the keys of a context regardless of case.
    if ((reserved != null && !reserved.equals(own))
        || userContext.keySet().stream()
            .anyMatch(EncryptionContextHeader.GENERAL_PAIR::equalsIgnoreCase)) {
      return CompletableFuture.failedFuture(
          new S3Exception(
              S3Error.InvalidArgument, "The encryption context key aws:s3:arn is reserved."));
    }
    var context = new LinkedHashMap<String, String>(userContext);
    context.put(EncryptionContextHeader.GENERAL_PAIR, own);
    return keyId
        .map(id -> usable(id, caller.principal(), Set.of(GENERATE), context))
        .orElseGet(() -> keys.managed(bucket.account()))
        .thenApply(
            arn -> new ObjectEncryption(algorithm, Optional.of(arn), bucketKey, userContext));
  }

  /** The algorithm in headers for which the rules allow a KMS key. */
  private static SseAlgorithm algorithm(EncryptionHeaders headers) {
    return headers.algorithm().filter(SseAlgorithm.AWS_KMS_DSSE.wireName()::equals).isPresent()
        ? SseAlgorithm.AWS_KMS_DSSE
        : SseAlgorithm.AWS_KMS;
  }

  private static Optional<ObjectEncryption> sessionSetting(Caller caller) {
    return switch (caller) {
      case Caller.Session session -> session.ticket().encryption();
      case Caller.Iam iam -> Optional.empty();
      case Caller.Anonymous anonymous -> Optional.empty();
    };
  }

  private static ObjectEncryption directoryDefault(Bucket bucket, boolean bucketKey) {
    return switch (bucket.encryption().algorithm()) {
      case AES256 -> ObjectEncryption.SSE_S3;
      case AWS_KMS -> pinned(bucket, bucketKey);
      case AWS_KMS_DSSE, CUSTOMER ->
          throw new IllegalStateException(
              "invalid encryption of a directory bucket: " + bucket.encryption());
    };
  }

  private static ObjectEncryption pinned(Bucket bucket, boolean bucketKey) {
    return ObjectEncryption.kms(bucket.encryption().pinnedKeyArn().orElseThrow(), bucketKey);
  }

  private CompletionStage<String> usable(
      String keyId, Principal caller, Set<String> actions, Map<String, String> context) {
    return Span.begin(Step.KMS).until(keys.usable(keyId, caller, actions, context));
  }
}
