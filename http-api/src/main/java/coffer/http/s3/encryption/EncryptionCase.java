package coffer.http.s3.encryption;

import coffer.store.bucket.BucketKind;

/**
 * The input of {@link EncryptionRules}: all factors that determine the encryption, each reduced to
 * the values that the rules distinguish.
 */
public record EncryptionCase(
    BucketKind kind,
    Request request,
    Setting setting,
    RequestedAlgorithm requested,
    Context context,
    BucketKey bucketKey) {

  /** The type of request. */
  public enum Request {
    /** CreateSession. */
    SESSION,
    /** PutObject, including appends, and CreateMultipartUpload. */
    WRITE,
    /** The destination of CopyObject. */
    COPY,
    /** PutBucketEncryption; its XML is treated like the equivalent headers. */
    BUCKET_DEFAULT,
    /** UploadPart and UploadPartCopy. */
    PART,
    /** GetObject, HeadObject, GetObjectAttributes. */
    READ
  }

  /**
   * The default for requests without encryption headers: the session's setting for writes in a
   * session that has one, otherwise the bucket's default encryption.
   */
  public enum Setting {
    /** SSE-S3; for directory buckets, without a pinned key. */
    SSE_S3,
    /** SSE-S3; for directory buckets that used SSE-KMS before, so that their key is pinned. */
    SSE_S3_PINNED,
    /** SSE-KMS; for directory buckets with the pinned key. */
    SSE_KMS,
    /** DSSE-KMS; general purpose buckets only. */
    DSSE_KMS
  }

  /** The algorithm and key in the request. */
  public enum RequestedAlgorithm {
    NOTHING,
    AES256,
    AES256_WITH_KEY,
    KMS_WITHOUT_KEY,
    /** The bucket's pinned key, by ID or ARN. */
    KMS_PINNED_KEY,
    /** Any other key ID or key ARN. */
    KMS_OTHER_KEY,
    /** An alias name or alias ARN. */
    KMS_ALIAS,
    KEY_WITHOUT_ALGORITHM,
    /** {@code aws:kms:dsse}. */
    DSSE_WITHOUT_KEY,
    /** {@code aws:kms:dsse} with any key identifier. */
    DSSE_KEY,
    /** {@code aws:fsx}, which AWS allows only for access points of file systems. */
    FSX,
    UNKNOWN_ALGORITHM,
    /** SSE-C. */
    CUSTOMER_KEY,
    /** SSE-C together with {@code x-amz-server-side-encryption}. */
    CUSTOMER_KEY_WITH_ALGORITHM
  }

  /** The encryption context header. */
  public enum Context {
    ABSENT,
    /** Exactly one pair whose value is the bucket's ARN. */
    BUCKET_ARN,
    OTHER,
    /** Not base64, or not a JSON object with string values. */
    MALFORMED
  }

  /** The bucket key header. */
  public enum BucketKey {
    ABSENT,
    TRUE,
    FALSE,
    MALFORMED
  }
}
