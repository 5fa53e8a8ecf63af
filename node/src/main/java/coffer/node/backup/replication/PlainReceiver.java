package coffer.node.backup.replication;

import coffer.node.config.remote.listing.Listing;
import coffer.node.config.remote.listing.Version;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.TagSet;
import coffer.store.replication.ReplicationRule;
import coffer.store.text.XmlWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/** Any other S3 store. It gives versions its own ids, so they are known by size and ETag. */
record PlainReceiver(Link link, String bucketPath) implements Receiver {
  @Override
  public void put(Objects.Handle version, ReplicationRule rule, Upload upload) {
    var headers = ReplicaHeaders.of(version.info(), rule);
    if (hasEnded(ObjectLock.of(headers))) {
      headers.keySet().removeAll(List.of(ObjectLock.MODE, ObjectLock.RETAIN_UNTIL));
    }
    upload.send(new Upload.Request(version, Map.of(), headers, false));
  }

  /** Stores refuse a retention that is over. */
  private static boolean hasEnded(ObjectLock lock) {
    return lock.retention().filter(kept -> kept.until().isBefore(Instant.now())).isPresent();
  }

  /** Where several versions look alike, none is changed. */
  @Override
  public boolean update(ObjectInfo version) {
    var alike =
        list(version.key(), "").first(version.key()).versions().stream()
            .filter(there -> there.size() == version.size() && there.etag().equals(version.etag()))
            .filter(
                there ->
                    !there.time().isBefore(version.lastModified().truncatedTo(ChronoUnit.SECONDS)))
            .toList();
    if (alike.size() != 1) {
      return false;
    }
    var replica = alike.getFirst();
    put(replica, "tagging", TagSet.of(version).xml());
    var lock = ObjectLock.of(version.headers());
    if (lock.legalHold().isPresent()) {
      var status = lock.isHeld() ? ObjectLock.ON : ObjectLock.OFF;
      put(replica, "legal-hold", XmlWriter.document("LegalHold").text("Status", status).bytes());
    }
    if (lock.retention().isPresent() && !hasEnded(lock)) {
      var xml =
          XmlWriter.document("Retention")
              .text("Mode", lock.retention().get().mode().name())
              .text("RetainUntilDate", lock.retention().get().until().toString());
      put(replica, "retention", xml.bytes());
    }
    return true;
  }

  private void put(Version replica, String subresource, byte[] document) {
    var query = Map.of(subresource, "", "versionId", replica.id());
    link.client()
        .send("PUT", path(replica.key()), query, ReplicaHeaders.ofDocument(document), document);
  }

  @Override
  public void putMarker(String key, String versionId, Instant time) {
    int status = link.client().send("DELETE", path(key), Map.of()).status();
    if (status != 204) {
      throw new IllegalStateException("it answers a DELETE with the status " + status);
    }
  }

  /** With {@code metadata}, MinIO adds tags and locks; other stores ignore it. */
  @Override
  public Listing list(String prefix, String after) {
    var kind = Map.of("versions", "", "metadata", "true");
    return new Listing(
        next ->
            link.client()
                .send("GET", bucketPath, Receiver.page(kind, prefix, after, next))
                .xml("ListVersionsResult"));
  }

  private String path(String key) {
    return bucketPath + "/" + key;
  }
}
