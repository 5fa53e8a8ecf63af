package coffer.node.replication;

import coffer.node.client.RemoteFailure;
import coffer.node.client.listing.Version;
import coffer.policy.Principal;
import coffer.store.object.ObjectInfo;
import coffer.store.replication.Replica;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The destination of a rule. All calls block, and fail with {@link RemoteFailure}. */
sealed interface Receiver permits CofferReceiver, PlainReceiver, SourceItself {
  /** A listing, which is asked for keys in their order. */
  interface Versions {
    /** The oldest comes first. */
    List<Version> of(String key);
  }

  /**
   * Finds out what kind of store a site is, and fails unless its bucket keeps versions.
   *
   * @param source the name of the bucket that is sent
   * @param isCurrent whether a version that was read earlier has not changed since
   */
  static Receiver at(SiteBucket bucket, String source, Predicate<ObjectInfo> isCurrent) {
    bucket.requireVersioning();
    // Other stores take this for an ordinary listing.
    var listing = bucket.get(Map.of("import", "", "max-keys", "1"));
    // A store that was restored from a backup has the ids of store and bucket, but not of a node.
    if (bucket.name().equals(source)
        && listing.header("x-coffer-node").filter(bucket.link()::isOwnNode).isPresent()) {
      return new SourceItself();
    }
    return listing.header("x-coffer-replicas").isPresent()
        ? new CofferReceiver(new OtherCoffer(bucket), isCurrent)
        : new PlainReceiver(bucket);
  }

  /** Sends a version whole; empty unless the destination gives it another id. */
  Optional<Replica> put(SourceVersion version, Upload upload, LockGuard guard);

  /** Sends the tags and the lock of a version; false if it has to be sent whole. */
  boolean update(SourceVersion version, LockGuard guard);

  void putMarker(Principal reader, String key, String versionId, Instant time);

  /** Its keys with a prefix, from the one that follows {@code after}. */
  Versions list(String prefix, String after);

  /** Whether it takes writes below a prefix, so that a version which keeps failing is at fault. */
  boolean isUp(String prefix);
}
