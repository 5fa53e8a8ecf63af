package coffer.node.peer.placement;

import coffer.store.bucket.Bucket;
import java.util.Optional;

/**
 * The Raft group that has a bucket's rows. It is the group of the bucket's scope, unless the
 * bucket's location type names another one. The id is free of it, since ciphertext is bound to the
 * id, and a restore may put the bucket into another group.
 */
public final class BucketHome {
  private static final String PREFIX = "group/";

  private BucketHome() {}

  /** The name of the bucket's group. */
  public static String group(Bucket bucket) {
    return named(bucket).orElseGet(() -> Scope.of(bucket).id());
  }

  /** The group, if it is not that of the bucket's scope. */
  public static Optional<String> named(Bucket bucket) {
    return bucket
        .locationType()
        .filter(type -> type.startsWith(PREFIX))
        .map(type -> type.substring(PREFIX.length()));
  }

  /** The bucket as this group stores it. */
  public static Bucket in(String group, Bucket bucket) {
    var locationType =
        Scope.withId(group).isEmpty()
            ? Optional.of(PREFIX + group)
            : bucket.locationType().filter(type -> !type.startsWith(PREFIX));
    return new Bucket(
        bucket.name(),
        bucket.kind(),
        bucket.id(),
        bucket.account(),
        bucket.region(),
        bucket.zone(),
        locationType,
        bucket.created(),
        bucket.configuration(),
        bucket.version());
  }
}
