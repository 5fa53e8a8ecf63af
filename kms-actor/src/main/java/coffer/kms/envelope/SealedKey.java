package coffer.kms.envelope;

import java.util.Arrays;
import java.util.Map;

/**
 * An encrypted wrapping key: the level between a KMS key and the data keys, which only the key
 * service can decrypt. For SSE-C, the seal of the customer's key takes its place. Stored with the
 * objects; contains no secret in plaintext.
 *
 * @param purpose the purpose of the key
 * @param keyArn the KMS key that encrypts it; empty for {@link Purpose#STORE}, which uses Coffer's
 *     own key, and for {@link Purpose#CUSTOMER_KEY}
 * @param context the encryption context, authenticated by KMS
 * @param blob the ciphertext blob returned by KMS
 */
public record SealedKey(Purpose purpose, String keyArn, Map<String, String> context, byte[] blob) {

  /** The purpose of a key, which determines when KMS calls are made and for which caller. */
  public enum Purpose {
    /** SSE-S3: encrypted by Coffer's own key, which clients cannot refer to. */
    STORE,
    /** SSE-KMS with an S3 Bucket Key: shared by many objects of a bucket for a limited time. */
    BUCKET_KEY,
    /** SSE-KMS without a bucket key: one key for each object or multipart upload. */
    OBJECT_KEY,
    /** DSSE-KMS: like an object key, but each stream has two data keys. */
    DUAL_LAYER_KEY,
    /** SSE-C: not known to the key service; see {@link CustomerKey}. */
    CUSTOMER_KEY
  }

  public SealedKey {
    context = Map.copyOf(context);
  }

  /** Compares by content, which {@code equals} does not do for the blob. */
  public boolean sameAs(SealedKey other) {
    return purpose == other.purpose
        && keyArn.equals(other.keyArn)
        && Arrays.equals(blob, other.blob)
        && context.equals(other.context);
  }
}
