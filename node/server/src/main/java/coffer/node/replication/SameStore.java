package coffer.node.replication;

import coffer.node.client.RemoteFailure;
import coffer.node.client.listing.State;
import coffer.node.client.listing.Version;
import coffer.policy.Principal;
import coffer.stage.Reason;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Provenance;
import coffer.store.object.TagSet;
import coffer.store.replication.LocalReplicas;
import coffer.store.replication.ReplicationException;
import coffer.store.replication.ReplicationRule;
import coffer.store.text.XmlWriter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The operations for replicas, on the destination of a rule with an IAM role. */
record SameStore(Replicator.Parts parts, ReplicationRule rule)
    implements CofferReceiver.Operations {
  private static final int VERSIONS_MAX = 100_000;

  @Override
  public void put(
      SourceVersion version, Provenance as, Map<String, String> headers, Upload upload) {
    await(parts.replicas().put(write(version, as, headers), version.handle()));
  }

  @Override
  public void update(SourceVersion version, Provenance as, Map<String, String> headers) {
    await(parts.replicas().update(write(version, as, headers)));
  }

  @Override
  public void putMarker(Principal reader, String key, Provenance as) {
    await(
        parts
            .replicas()
            .putMarker(new LocalReplicas.Write(reader, destination(), key, as, Map.of())));
  }

  @Override
  public Receiver.Versions list(String prefix, String after) {
    var bucket = new LocalBucket(bucket(), parts.objects());
    return key ->
        bucket.history(key).limit(VERSIONS_MAX).map(SameStore::listed).toList().reversed();
  }

  @Override
  public boolean isUp(String prefix) {
    return true;
  }

  private LocalReplicas.Write write(
      SourceVersion version, Provenance as, Map<String, String> headers) {
    return new LocalReplicas.Write(
        version.reader().get(), destination(), version.info().key(), as, headers);
  }

  /** It is looked up for each write, since its policy may have changed. */
  private Bucket destination() {
    var bucket = bucket();
    if (!rule.local().orElseThrow().expects(bucket)) {
      throw new Refusal(
          "DstPutObjectNotPermitted", "the destination does not belong to the rule's Account");
    }
    if (!bucket.versioning().equals(Optional.of(Versioning.ENABLED))) {
      throw Refusal.withoutVersioning(bucket.name());
    }
    return bucket;
  }

  private Bucket bucket() {
    var name = rule.destination().bucket();
    return Waits.of(parts.buckets().find(name))
        .orElseThrow(() -> new IllegalStateException("there is no bucket " + name));
  }

  private static Version listed(Objects.ListedVersion version) {
    var object = version.object();
    return new Version(
        version.key(),
        version.versionId(),
        object.isEmpty(),
        version.latest(),
        version.lastModified(),
        object.map(ObjectInfo::etag).orElse(""),
        object.map(ObjectInfo::size).orElse(0L),
        object.map(info -> State.of(TagSet.of(info), info.headers())),
        Optional.empty(),
        Optional.empty());
  }

  private static void await(CompletionStage<Void> write) {
    try {
      Waits.of(write);
    } catch (ReplicationException refused) {
      throw RemoteFailure.refused(
          refused.status(),
          XmlWriter.document("Error")
              .text("Code", refused.code())
              .text("Message", Reason.of(refused))
              .bytes());
    }
  }
}
