package coffer.node.start;

import coffer.http.s3.operation.event.Listeners;
import coffer.kms.actor.KmsActor;
import coffer.kms.actor.KmsActorClient;
import coffer.kms.actor.OpenedKeys;
import coffer.kms.envelope.DataKeys;
import coffer.node.bucket.ShardedBucketKeys;
import coffer.node.bucket.ShardedBuckets;
import coffer.node.index.quota.QuotaMetrics;
import coffer.node.object.StoredObjects;
import coffer.node.object.StoredStreams;
import coffer.node.object.dependents.PendingDeletions;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.rekey.Runs;
import coffer.node.storage.BlobStore;
import coffer.store.job.JobRows;
import coffer.store.job.Jobs;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.stream.Materializer;

/**
 * The services for objects, below the S3 protocol.
 *
 * @param streams encrypts and decrypts the objects' bytes
 * @param deletions counts the objects under keys that await deletion
 */
record S3Services(
    ShardedBuckets buckets,
    StoredObjects objects,
    StoredStreams streams,
    NodeTargets targets,
    Listeners listeners,
    NodeReplication replication,
    JobRows jobRows,
    Jobs jobs,
    PendingDeletions deletions) {

  static S3Services start(
      OpenedStore store, Telemetry telemetry, KeyServices keys, NodeEvents events) {
    var index = store.index();
    var settings = store.settings();
    var metrics = telemetry.metrics();
    BucketMetrics.register(metrics, index.usages(), settings.zone(), settings.metricsBuckets());
    var quotas = index.index().quotas();
    QuotaMetrics.register(metrics, quotas::states, quotas::refusals, settings.metricsBuckets());

    var streams = streams(store, telemetry, keys);
    var buckets =
        new ShardedBuckets(
            store.buckets(), index.index(), settings.zone(), store.role()::hasSeveralZones);
    var objects =
        new StoredObjects(index.index(), streams, new Runs(index.keyRing())::anyUnfinished);
    var jobRows = index.jobRows();
    return new S3Services(
        buckets,
        objects,
        streams,
        NodeTargets.start(store, telemetry, keys, events),
        new Listeners(buckets, events.feed(), store.clock()),
        new NodeReplication(
            index,
            store.data().nodeId(),
            events.outboxes(),
            events.failures(),
            store.time().dates()),
        jobRows,
        new Jobs(jobRows),
        new PendingDeletions(index));
  }

  private static StoredStreams streams(OpenedStore store, Telemetry telemetry, KeyServices keys) {
    var system = store.system();
    var clock = store.clock();
    var sealedKeys = keys.kms().sealedKeys();
    var opened = new OpenedKeys();
    NodeMetrics.register(telemetry.metrics(), opened);
    var actor =
        system.systemActorOf(
            KmsActor.create(sealedKeys, opened, keys.random(), clock),
            "kms",
            DispatcherSelector.defaultDispatcher());
    DataKeys dataKeys =
        new KmsActorClient(
            actor, system, sealedKeys, opened, clock, store.run().platform().keyService());
    BlobStore blobs = store.blobs();
    if (telemetry.traces().isPresent()) {
      dataKeys = telemetry.traces().get().traced(dataKeys);
      blobs = telemetry.traces().get().traced(blobs);
    }
    return new StoredStreams(
        dataKeys,
        new ShardedBucketKeys(store.buckets(), dataKeys, sealedKeys, clock),
        blobs,
        Materializer.matFromSystem(system),
        store.time().dates(),
        store.copies().suspects(),
        () -> store.index().level().reached(FeatureLevel.SECRECY));
  }
}
