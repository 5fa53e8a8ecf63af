package coffer.node.replication;

import coffer.node.client.copy.CopyHeaders;
import coffer.policy.Principal;
import coffer.store.object.Provenance;
import coffer.store.replication.ReplicationStatus;
import java.util.HashMap;
import java.util.Map;

/** The operations for replicas, as requests to a site. */
record OtherCoffer(SiteBucket bucket) implements CofferReceiver.Operations {
  private static final Map<String, String> AS_REPLICA =
      Map.of(ReplicationStatus.HEADER, ReplicationStatus.REPLICA.name());

  @Override
  public void put(
      SourceVersion version, Provenance as, Map<String, String> headers, Upload upload) {
    var all = new HashMap<>(headers);
    all.putAll(AS_REPLICA);
    upload.send(
        bucket.link(),
        bucket.path(version.info().key()),
        version,
        query("import", as),
        all,
        Upload.Check.CHECKSUM);
  }

  @Override
  public void update(SourceVersion version, Provenance as, Map<String, String> headers) {
    send("PUT", version.info().key(), query("replica", as), headers);
  }

  @Override
  public void putMarker(Principal reader, String key, Provenance as) {
    send("DELETE", key, query("import", as), AS_REPLICA);
  }

  @Override
  public Receiver.Versions list(String prefix, String after) {
    return SiteBucket.list(
        prefix,
        after,
        query -> bucket.page("ListImportedVersionsResult", Map.of("import", ""), query));
  }

  @Override
  public boolean isUp(String prefix) {
    return bucket.isUp(prefix);
  }

  private void send(
      String method, String key, Map<String, String> query, Map<String, String> headers) {
    bucket.link().client().send(method, bucket.path(key), query, headers, new byte[0]);
  }

  private static Map<String, String> query(String subresource, Provenance as) {
    var query =
        CopyHeaders.provenance(subresource, as.position(), as.sourceVersion(), as.lastModified());
    if (!as.etag().isEmpty()) {
      query.put("etag", as.etag());
    }
    return query;
  }
}
