package coffer.store.acl;

import coffer.store.bucket.Bucket;
import coffer.store.identity.CanonicalId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The ACLs of a bucket and its objects, as they are stored. */
public final class BucketAcl {
  /** The document of a bucket with its ACL; absent if only the owner has permissions. */
  private static final String DOCUMENT = "acl";

  private BucketAcl() {}

  /** Returns the ACL of a bucket. */
  public static Acl of(Bucket bucket) {
    return bucket.document(DOCUMENT).map(Acl::parse).orElseGet(() -> standard(bucket));
  }

  private static Acl standard(Bucket bucket) {
    return Acl.ofOwner(CanonicalId.of(bucket.account()));
  }

  /** Returns the bucket with another ACL. */
  public static Bucket in(Bucket bucket, Acl acl) {
    return acl.equals(standard(bucket))
        ? without(bucket)
        : bucket.withDocument(DOCUMENT, Optional.of(acl.text()));
  }

  private static Bucket without(Bucket bucket) {
    return bucket.document(DOCUMENT).isEmpty()
        ? bucket
        : bucket.withDocument(DOCUMENT, Optional.empty());
  }

  /**
   * Returns the ACL of an object.
   *
   * @param headers the headers stored with it
   */
  public static Acl ofObject(Bucket bucket, Map<String, String> headers) {
    var stored = ObjectOwnership.hasAcls(bucket) ? headers.get(Acl.HEADER) : null;
    return stored == null ? standard(bucket) : Acl.parse(stored);
  }

  /** Returns the canonical user ID of an object's owner. */
  public static String ownerOf(Bucket bucket, Map<String, String> headers) {
    var stored = ObjectOwnership.hasAcls(bucket) ? headers.get(Acl.HEADER) : null;
    if (stored == null) {
      return CanonicalId.of(bucket.account());
    }
    int end = stored.indexOf(' ');
    return end < 0 ? stored : stored.substring(0, end);
  }

  /**
   * Returns the headers to store with an object of the bucket owner that grants permissions to
   * others.
   */
  public static Map<String, String> ofGrants(Bucket bucket, List<Acl.Grant> grants) {
    if (grants.isEmpty() || !ObjectOwnership.hasAcls(bucket)) {
      return Map.of();
    }
    var standard = standard(bucket);
    var all = new ArrayList<>(standard.grants());
    all.addAll(grants);
    return Map.of(Acl.HEADER, new Acl(standard.owner(), all).text());
  }

  /** Whether an ACL is the default, which need not be stored. */
  public static boolean isStandard(Bucket bucket, Acl acl) {
    return acl.equals(standard(bucket));
  }
}
