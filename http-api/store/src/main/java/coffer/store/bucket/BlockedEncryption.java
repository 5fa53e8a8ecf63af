package coffer.store.bucket;

import coffer.policy.Principal;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.Optional;

/**
 * The type of encryption that a general purpose bucket refuses for new objects. See the AWS page
 * "Blocking or unblocking SSE-C for a general purpose bucket".
 */
public final class BlockedEncryption {
  /** The only type that can be blocked. */
  public static final String CUSTOMER_KEYS = "SSE-C";

  private static final String DOCUMENT = "blockedEncryption";

  private static final String BLOCKED =
      " bucket has blocked upload requests that specify Server Side Encryption with Customer"
          + " provided keys (SSE-C).";

  private BlockedEncryption() {}

  /** {@code SSE-C} or {@code NONE}; empty if it has not been set, which blocks nothing. */
  public static Optional<String> of(Bucket bucket) {
    return bucket.document(DOCUMENT);
  }

  public static boolean blocksCustomerKeys(Bucket bucket) {
    return CUSTOMER_KEYS.equals(bucket.configuration().documents().get(DOCUMENT));
  }

  /**
   * Fails with AccessDenied if the bucket blocks the encryption of an upload.
   *
   * @param customerKey whether the upload uses SSE-C
   */
  public static void requireAllowed(Bucket bucket, boolean customerKey) {
    if (customerKey && blocksCustomerKeys(bucket)) {
      throw new StoreException(
          Failure.FORBIDDEN,
          "This"
              + BLOCKED
              + " Use another type of encryption, or change the bucket's BlockedEncryptionTypes.");
    }
  }

  /**
   * As {@link #requireAllowed(Bucket, boolean)}, in AWS's words for a caller of the same account.
   */
  public static void requireAllowed(
      Bucket bucket, boolean customerKey, Principal caller, String key) {
    if (customerKey
        && blocksCustomerKeys(bucket)
        && caller.hasAccount()
        && caller.account().equals(bucket.account())) {
      throw new StoreException(
          Failure.FORBIDDEN,
          "User: %s is not authorized to perform: s3:PutObject on resource: \"%s/%s\" because this"
                  .formatted(caller.arn(), bucket.arn(), key)
              + BLOCKED
              + " Please specify a different server-side encryption type.");
    }
    requireAllowed(bucket, customerKey);
  }

  /** Returns the bucket with another type, or without the setting. */
  public static Bucket in(Bucket bucket, Optional<String> type) {
    return bucket.withDocument(DOCUMENT, type);
  }
}
