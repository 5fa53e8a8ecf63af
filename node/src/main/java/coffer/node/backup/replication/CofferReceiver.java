package coffer.node.backup.replication;

import coffer.node.config.remote.RemoteFailure;
import coffer.node.config.remote.listing.Listing;
import coffer.node.config.remote.listing.Version;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.replication.ReplicationRule;
import coffer.store.replication.ReplicationStatus;
import coffer.store.replication.Revision;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Another Coffer, where a version keeps its id, time and ETag, and a repetition changes nothing.
 *
 * @param isCurrent whether a version that was read earlier has not changed since
 */
record CofferReceiver(Link link, String bucketPath, Predicate<ObjectInfo> isCurrent)
    implements Receiver {
  private static final int ALREADY_THERE = 412;
  private static final int HAS_LATER_REVISION = 412;
  private static final int ORDER_BITS_BELOW_MILLIS = 16;

  @Override
  public void put(Objects.Handle version, ReplicationRule rule, Upload upload) {
    var info = version.info();
    var headers = asReplica(ReplicaHeaders.of(info, rule));
    if (Revision.of(info) > 0) {
      headers.put(Revision.HEADER, Long.toString(Revision.of(info)));
    }
    try {
      upload.send(new Upload.Request(version, query("import", info), headers, true));
    } catch (RemoteFailure failed) {
      if (failed.status() != ALREADY_THERE) {
        throw failed;
      }
      if (!update(info)) {
        throw new IllegalStateException("a replica was deleted while it was sent", failed);
      }
    }
  }

  @Override
  public boolean update(ObjectInfo version) {
    var headers = ReplicaHeaders.state(version);
    headers.put(Revision.HEADER, Long.toString(Revision.of(version)));
    try {
      return update(version, headers);
    } catch (RemoteFailure failed) {
      if (failed.status() != HAS_LATER_REVISION) {
        throw failed;
      }
      if (!isCurrent.test(version)) {
        throw new IllegalStateException("a version was changed while it was sent", failed);
      }
      // This store has gone back in time, as after a restore, and is still the source.
      return update(version, ReplicaHeaders.state(version));
    }
  }

  private boolean update(ObjectInfo version, Map<String, String> headers) {
    try {
      link.client()
          .send("PUT", path(version.key()), query("replica", version), headers, new byte[0]);
      return true;
    } catch (RemoteFailure failed) {
      if (failed.status() != 404) {
        throw failed;
      }
      return false;
    }
  }

  @Override
  public void putMarker(String key, String versionId, Instant time) {
    var query = query("import", versionId, time);
    try {
      link.client().send("DELETE", path(key), query, asReplica(new HashMap<>()), new byte[0]);
    } catch (RemoteFailure failed) {
      if (failed.status() != ALREADY_THERE) {
        throw failed;
      }
    }
  }

  @Override
  public Listing list(String prefix, String after) {
    return new Listing(
        next ->
            link.client()
                .send("GET", bucketPath, Receiver.page(Map.of("import", ""), prefix, after, next))
                .xml("ListImportedVersionsResult"));
  }

  private String path(String key) {
    return bucketPath + "/" + key;
  }

  private static Map<String, String> asReplica(Map<String, String> headers) {
    headers.put(ReplicationStatus.HEADER, ReplicationStatus.REPLICA.name());
    return headers;
  }

  private static Map<String, String> query(String subresource, ObjectInfo version) {
    var query =
        query(subresource, version.versionId().orElse(Version.NULL), version.lastModified());
    query.put("etag", version.etag());
    return query;
  }

  /** The version {@code null} has no id to give its position, so its time does. */
  private static Map<String, String> query(String subresource, String versionId, Instant time) {
    var position =
        versionId.equals(Version.NULL)
            ? "%016x%016x".formatted(time.toEpochMilli() << ORDER_BITS_BELOW_MILLIS, 0)
            : versionId;
    return new HashMap<>(
        Map.of(
            subresource,
            "",
            "position",
            position,
            "source-version-id",
            versionId,
            "last-modified",
            time.toString()));
  }
}
