package coffer.store.acl;

import coffer.store.bucket.Bucket;
import java.util.Optional;

/**
 * The Object Ownership setting of a general purpose bucket: who owns new objects, and whether ACLs
 * have an effect. See the AWS page "Controlling ownership of objects".
 */
public enum ObjectOwnership {
  /** The bucket owner owns all objects, and ACLs are disabled. */
  BUCKET_OWNER_ENFORCED("BucketOwnerEnforced"),
  /** The writer owns an object, unless it gives the bucket owner full control. */
  BUCKET_OWNER_PREFERRED("BucketOwnerPreferred"),
  /** The writer owns an object. */
  OBJECT_WRITER("ObjectWriter"),
  /** The setting was deleted: the writer owns an object. */
  NONE("None");

  /** The header of CreateBucket with the setting. */
  public static final String HEADER = "x-amz-object-ownership";

  /** The document of a bucket with the setting; absent if it has always been enforced. */
  private static final String DOCUMENT = "ownershipControls";

  private final String value;

  ObjectOwnership(String value) {
    this.value = value;
  }

  /** The value in requests and responses. */
  public String value() {
    return value;
  }

  /** Finds a setting that a client can choose. */
  public static Optional<ObjectOwnership> ofValue(String value) {
    return switch (value) {
      case "BucketOwnerEnforced" -> Optional.of(BUCKET_OWNER_ENFORCED);
      case "BucketOwnerPreferred" -> Optional.of(BUCKET_OWNER_PREFERRED);
      case "ObjectWriter" -> Optional.of(OBJECT_WRITER);
      default -> Optional.empty();
    };
  }

  public static ObjectOwnership of(Bucket bucket) {
    return bucket
        .document(DOCUMENT)
        .map(stored -> ofValue(stored).orElse(NONE))
        .orElse(BUCKET_OWNER_ENFORCED);
  }

  /** Whether ACLs have an effect in a bucket. */
  public static boolean hasAcls(Bucket bucket) {
    var stored = bucket.configuration().documents().get(DOCUMENT);
    return stored != null && !stored.equals(BUCKET_OWNER_ENFORCED.value);
  }

  /**
   * Whether ACLs were disabled by the owner, instead of never having been enabled. Such a bucket
   * refuses all ACLs that AWS refuses.
   */
  public static boolean isDisabled(Bucket bucket) {
    return bucket.document(DOCUMENT).filter(BUCKET_OWNER_ENFORCED.value::equals).isPresent();
  }

  /**
   * Returns the bucket with this setting. A bucket that never had another one stays as it is, since
   * it then needs no document.
   */
  public Bucket in(Bucket bucket) {
    return this == BUCKET_OWNER_ENFORCED && bucket.document(DOCUMENT).isEmpty()
        ? bucket
        : bucket.withDocument(DOCUMENT, Optional.of(value));
  }
}
