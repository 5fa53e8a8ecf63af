package coffer.store.replication;

import coffer.store.lock.ObjectLock;
import coffer.store.object.ObjectInfo;
import coffer.store.object.TagSet;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How the sending of a version or delete marker to one destination has ended.
 *
 * @param versionId as in the API, so it may be the word {@code null}
 * @param sent the {@link #fingerprint} of the version as it was sent; empty for a delete marker
 * @param status {@code COMPLETED} or {@code FAILED}
 */
public record Outcome(
    String key, String versionId, String sent, Destination destination, ReplicationStatus status) {
  public Outcome {
    if (status != ReplicationStatus.COMPLETED && status != ReplicationStatus.FAILED) {
      throw new IllegalArgumentException(status + " is no outcome");
    }
  }

  public static Outcome of(ObjectInfo sent, Destination destination, ReplicationStatus status) {
    return new Outcome(
        sent.key(), sent.versionId().orElse("null"), fingerprint(sent), destination, status);
  }

  public static Outcome ofMarker(
      String key, String versionId, Destination destination, ReplicationStatus status) {
    return new Outcome(key, versionId, "", destination, status);
  }

  /**
   * Whether the outcome is about what the store has now under the key and version id.
   *
   * @param version empty for a delete marker
   */
  public boolean describes(Optional<ObjectInfo> version) {
    return version.map(Outcome::fingerprint).orElse("").equals(sent);
  }

  /** All that replication sends and that can change under one version id. */
  private static String fingerprint(ObjectInfo version) {
    var changing = new TreeMap<>(version.headers());
    changing
        .keySet()
        .removeIf(name -> !name.equals(TagSet.HEADER) && !name.startsWith(ObjectLock.PREFIX));
    return version.lastModified().toEpochMilli() + " " + version.etag() + " " + changing;
  }
}
