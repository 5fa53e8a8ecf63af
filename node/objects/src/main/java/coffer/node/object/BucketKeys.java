package coffer.node.object;

import coffer.kms.envelope.SealedKey;
import coffer.policy.Principal;
import coffer.store.bucket.Bucket;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The S3 Bucket Keys: sealed keys that many objects of a bucket share for a short time. */
public interface BucketKeys {
  /**
   * The bucket key for new objects. Each requester has separate ones, so that KMS authorizes every
   * requester ("Reducing the cost of SSE-KMS with Amazon S3 Bucket Keys").
   *
   * @param keyArn the KMS key that seals it
   * @param context the encryption context that it is sealed under
   */
  CompletionStage<SealedKey> current(
      Bucket bucket, String keyArn, Map<String, String> context, Principal caller);
}
