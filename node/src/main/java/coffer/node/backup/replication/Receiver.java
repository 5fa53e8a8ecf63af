package coffer.node.backup.replication;

import coffer.node.config.remote.RemoteFailure;
import coffer.node.config.remote.listing.Listing;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.replication.ReplicationRule;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** The destination of a rule. All calls block, and fail with {@link RemoteFailure}. */
sealed interface Receiver permits CofferReceiver, PlainReceiver, SourceItself {
  /**
   * Finds out what kind of store the destination is, and fails unless it keeps versions.
   *
   * @param source the name of the bucket that is sent
   * @param isCurrent whether a version that was read earlier has not changed since
   */
  static Receiver at(Link link, String bucket, String source, Predicate<ObjectInfo> isCurrent) {
    var path = "/" + bucket;
    var versioning = link.client().send("GET", path, Map.of("versioning", ""));
    if (!versioning
        .xml("VersioningConfiguration")
        .childText("Status")
        .orElse("")
        .equals("Enabled")) {
      throw new IllegalStateException("its bucket " + bucket + " does not have versioning enabled");
    }
    // Other stores take this for an ordinary listing of versions.
    var listing = link.client().send("GET", path, Map.of("import", "", "max-keys", "1"));
    // A store that was restored from a backup has the ids of store and bucket, but not of a node.
    if (bucket.equals(source)
        && listing.header("x-coffer-node").filter(link::isOwnNode).isPresent()) {
      return new SourceItself();
    }
    return listing.header("x-coffer-replicas").isPresent()
        ? new CofferReceiver(link, path, isCurrent)
        : new PlainReceiver(link, path);
  }

  /** Sends a version whole. */
  void put(Objects.Handle version, ReplicationRule rule, Upload upload);

  /** Sends the tags and the lock of a version; false if it has to be sent whole. */
  boolean update(ObjectInfo version);

  void putMarker(String key, String versionId, Instant time);

  /** Its keys with a prefix, from the one that follows {@code after}. */
  Listing list(String prefix, String after);

  /** The parameters of a page of {@link #list}. */
  static Map<String, String> page(
      Map<String, String> kind, String prefix, String after, Map<String, String> next) {
    var query = new HashMap<>(kind);
    query.put("encoding-type", "url");
    query.put("prefix", prefix);
    if (!after.isEmpty()) {
      query.put("key-marker", after);
    }
    query.putAll(next);
    return query;
  }
}
