package coffer.store.bucket;

import java.util.Optional;

/**
 * Attribute-based access control of a general purpose bucket. Only with it do the bucket's tags
 * give access, and then only S3 Control changes them, whose calls policies can limit by tag. See
 * the AWS page "Enabling ABAC in general purpose buckets".
 */
public final class BucketAbac {
  private static final String DOCUMENT = "abac";
  private static final String ENABLED = "Enabled";
  private static final String DISABLED = "Disabled";

  private BucketAbac() {}

  public static boolean isEnabled(Bucket bucket) {
    return ENABLED.equals(bucket.configuration().documents().get(DOCUMENT));
  }

  /** The status as the API names it. */
  public static String status(Bucket bucket) {
    return isEnabled(bucket) ? ENABLED : DISABLED;
  }

  /** Whether the bucket's tags can give access. A Deny by tags holds in any case. */
  public static boolean tagsGrant(Bucket bucket) {
    return bucket.kind() == BucketKind.DIRECTORY || isEnabled(bucket);
  }

  /** Returns the bucket with another status. */
  public static Bucket in(Bucket bucket, boolean enabled) {
    return bucket.withDocument(DOCUMENT, Optional.of(enabled ? ENABLED : DISABLED));
  }
}
