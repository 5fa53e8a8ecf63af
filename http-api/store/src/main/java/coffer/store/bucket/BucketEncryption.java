package coffer.store.bucket;

import coffer.store.encryption.SseAlgorithm;
import java.util.Optional;

/**
 * The default encryption of a bucket, set by {@code PutBucketEncryption}.
 *
 * @param algorithm the algorithm for objects without encryption headers
 * @param kmsMasterKeyId the key as submitted (ID, ARN or alias), which GetBucketEncryption returns
 * @param bucketKeyEnabled whether S3 Bucket Keys are enabled; always true for SSE-KMS in directory
 *     buckets
 * @param pinnedKeyArn for directory buckets, the ARN of the only customer managed key that the
 *     bucket can use during its lifetime. Set when SSE-KMS is first configured, and kept if the
 *     default is changed back to SSE-S3
 */
public record BucketEncryption(
    SseAlgorithm algorithm,
    Optional<String> kmsMasterKeyId,
    boolean bucketKeyEnabled,
    Optional<String> pinnedKeyArn) {

  /** The default for new buckets. */
  public static final BucketEncryption SSE_S3 =
      new BucketEncryption(SseAlgorithm.AES256, Optional.empty(), false, Optional.empty());
}
