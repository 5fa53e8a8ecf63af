package coffer.http.s3.encryption;

import coffer.http.s3.encryption.EncryptionCase.Context;
import coffer.http.s3.encryption.EncryptionCase.RequestedAlgorithm;
import coffer.http.s3.encryption.EncryptionCase.Setting;
import coffer.http.wire.sse.EncryptionContextHeader;
import coffer.http.wire.sse.EncryptionHeaders;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketEncryption;
import coffer.store.bucket.BucketKind;
import coffer.store.encryption.SseAlgorithm;
import java.util.Optional;

/**
 * The classification of a bucket and the headers of a request by the values that the rules
 * distinguish.
 */
final class EncryptionClassifier {
  private EncryptionClassifier() {}

  static EncryptionCase of(
      Bucket bucket,
      EncryptionCase.Request request,
      SseAlgorithm setting,
      EncryptionHeaders headers) {
    return new EncryptionCase(
        bucket.kind(),
        request,
        setting(bucket, setting),
        requested(bucket, headers),
        context(bucket, headers.context()),
        bucketKey(headers.bucketKey()));
  }

  private static Setting setting(Bucket bucket, SseAlgorithm algorithm) {
    return switch (algorithm) {
      case AWS_KMS -> Setting.SSE_KMS;
      case AWS_KMS_DSSE -> Setting.DSSE_KMS;
      case CUSTOMER -> throw new IllegalArgumentException("SSE-C cannot be a default encryption");
      case AES256 ->
          bucket.kind() == BucketKind.DIRECTORY && bucket.encryption().pinnedKeyArn().isPresent()
              ? Setting.SSE_S3_PINNED
              : Setting.SSE_S3;
    };
  }

  private static RequestedAlgorithm requested(Bucket bucket, EncryptionHeaders headers) {
    if (headers.customerKey()) {
      return headers.algorithm().isPresent()
          ? RequestedAlgorithm.CUSTOMER_KEY_WITH_ALGORITHM
          : RequestedAlgorithm.CUSTOMER_KEY;
    }
    if (headers.algorithm().isEmpty()) {
      return headers.keyId().isPresent()
          ? RequestedAlgorithm.KEY_WITHOUT_ALGORITHM
          : RequestedAlgorithm.NOTHING;
    }
    return switch (headers.algorithm().get()) {
      case "AES256" ->
          headers.keyId().isPresent()
              ? RequestedAlgorithm.AES256_WITH_KEY
              : RequestedAlgorithm.AES256;
      case "aws:kms" -> kms(bucket.kind(), bucket.encryption(), headers.keyId());
      case "aws:kms:dsse" ->
          headers.keyId().isPresent()
              ? RequestedAlgorithm.DSSE_KEY
              : RequestedAlgorithm.DSSE_WITHOUT_KEY;
      case "aws:fsx" -> RequestedAlgorithm.FSX;
      default -> RequestedAlgorithm.UNKNOWN_ALGORITHM;
    };
  }

  private static RequestedAlgorithm kms(
      BucketKind kind, BucketEncryption encryption, Optional<String> keyId) {
    if (keyId.isEmpty()) {
      return RequestedAlgorithm.KMS_WITHOUT_KEY;
    }
    var key = keyId.get();
    if (key.startsWith("alias/") || key.startsWith("arn:") && key.contains(":alias/")) {
      return RequestedAlgorithm.KMS_ALIAS;
    }
    boolean pinned =
        kind == BucketKind.DIRECTORY
            && encryption
                .pinnedKeyArn()
                .filter(arn -> arn.equals(key) || bareId(arn).equals(key))
                .isPresent();
    return pinned ? RequestedAlgorithm.KMS_PINNED_KEY : RequestedAlgorithm.KMS_OTHER_KEY;
  }

  private static String bareId(String keyArn) {
    return keyArn.substring(keyArn.indexOf('/') + 1);
  }

  private static Context context(Bucket bucket, Optional<String> header) {
    if (header.isEmpty()) {
      return Context.ABSENT;
    }
    var decoded = EncryptionContextHeader.decode(header.get());
    if (decoded.isEmpty()) {
      return Context.MALFORMED;
    }
    var pairs = decoded.get();
    boolean bucketArn =
        pairs.size() == 1
            && (bucket.arn().equals(pairs.get(EncryptionContextHeader.DIRECTORY_PAIR))
                || bucket.arn().equals(pairs.get(EncryptionContextHeader.GENERAL_PAIR)));
    return bucketArn ? Context.BUCKET_ARN : Context.OTHER;
  }

  private static EncryptionCase.BucketKey bucketKey(Optional<String> header) {
    return header
        .map(
            value ->
                switch (value) {
                  case "true", "True", "TRUE" -> EncryptionCase.BucketKey.TRUE;
                  case "false", "False", "FALSE" -> EncryptionCase.BucketKey.FALSE;
                  default -> EncryptionCase.BucketKey.MALFORMED;
                })
        .orElse(EncryptionCase.BucketKey.ABSENT);
  }
}
