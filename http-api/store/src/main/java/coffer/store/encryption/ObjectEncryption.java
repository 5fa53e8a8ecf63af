package coffer.store.encryption;

import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.Map;
import java.util.Optional;

/**
 * The encryption settings of an object or multipart upload: the result of {@code EncryptionRules},
 * stored with the object.
 *
 * @param kmsKeyArn the full ARN of the KMS key; present if and only if {@link SseAlgorithm#usesKms}
 * @param bucketKey whether an S3 Bucket Key is used; only with SSE-KMS
 * @param userContext the encryption context from the client, without the pair that S3 adds; empty
 *     for directory buckets
 * @param customerKeySeal the seal by which the correct SSE-C key is recognized, see {@link
 *     coffer.kms.envelope.CustomerKey#seal}; present if and only if the algorithm is {@link
 *     SseAlgorithm#CUSTOMER}
 */
public record ObjectEncryption(
    SseAlgorithm algorithm,
    Optional<String> kmsKeyArn,
    boolean bucketKey,
    Map<String, String> userContext,
    Optional<String> customerKeySeal) {

  /** SSE-S3. */
  public static final ObjectEncryption SSE_S3 =
      new ObjectEncryption(SseAlgorithm.AES256, Optional.empty(), false, Map.of());

  public ObjectEncryption {
    userContext = Map.copyOf(userContext);
    if (kmsKeyArn.isPresent() != algorithm.usesKms()) {
      throw new IllegalArgumentException("KMS key does not match " + algorithm);
    }
    if (customerKeySeal.isPresent() != (algorithm == SseAlgorithm.CUSTOMER)) {
      throw new IllegalArgumentException("customer key does not match " + algorithm);
    }
    if (bucketKey && algorithm != SseAlgorithm.AWS_KMS) {
      throw new IllegalArgumentException("bucket key does not match " + algorithm);
    }
  }

  /** Creates settings without a customer key. */
  public ObjectEncryption(
      SseAlgorithm algorithm,
      Optional<String> kmsKeyArn,
      boolean bucketKey,
      Map<String, String> userContext) {
    this(algorithm, kmsKeyArn, bucketKey, userContext, Optional.empty());
  }

  /** SSE-C. */
  public static ObjectEncryption customer(String seal) {
    return new ObjectEncryption(
        SseAlgorithm.CUSTOMER, Optional.empty(), false, Map.of(), Optional.of(seal));
  }

  /** SSE-KMS without an encryption context from the client. */
  public static ObjectEncryption kms(String keyArn, boolean bucketKey) {
    return new ObjectEncryption(SseAlgorithm.AWS_KMS, Optional.of(keyArn), bucketKey, Map.of());
  }

  /** Returns a copy without a bucket key, as needed for copies from and to directory buckets. */
  public ObjectEncryption withoutBucketKey() {
    return new ObjectEncryption(algorithm, kmsKeyArn, false, userContext, customerKeySeal);
  }

  /** Returns a copy with another KMS key. Only for SSE-KMS and DSSE-KMS. */
  public ObjectEncryption withKey(String keyArn) {
    return new ObjectEncryption(algorithm, Optional.of(keyArn), bucketKey, userContext);
  }

  /** Fails unless AWS's UpdateObjectEncryption supports an object with this encryption. */
  public void requireUpdatable() {
    switch (algorithm) {
      case AES256, AWS_KMS -> {}
      case AWS_KMS_DSSE, CUSTOMER ->
          throw new StoreException(
              Failure.INVALID_REQUEST,
              "The UpdateObjectEncryption operation doesn't support source objects with the"
                  + " encryption type DSSE-KMS or SSE-C. Only source objects encrypted with SSE-S3"
                  + " or SSE-KMS are supported.");
    }
  }
}
