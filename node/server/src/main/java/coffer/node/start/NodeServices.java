package coffer.node.start;

import coffer.http.server.HttpServer;
import coffer.http.server.load.LoadControl;
import coffer.node.backup.service.GarbageHold;
import coffer.node.cluster.health.BacklogMetrics;
import coffer.node.cluster.health.NodeHealth;
import coffer.node.cluster.health.PaceMetrics;
import coffer.node.cluster.health.ServiceSources;
import coffer.node.upgrade.SealingWorker;
import java.util.Optional;

/**
 * Phase 4 of a start: the services that answer requests, still without a protocol, and the health
 * that watches them and the store.
 *
 * @param s3 empty for a standalone node without S3
 * @param load decides which requests are admitted
 * @param backupHold keeps garbage while a backup runs
 */
record NodeServices(
    OpenedStore store,
    Telemetry telemetry,
    NodeEvents events,
    KeyServices keys,
    Optional<S3Services> s3,
    LoadControl load,
    GarbageHold backupHold,
    NodeHealth health) {

  static NodeServices start(OpenedStore store) {
    var events = new NodeEvents(store);
    var telemetry = Telemetry.start(store);
    BacklogMetrics.register(telemetry.metrics(), events::backlogs);
    var keys = KeyServices.start(store, telemetry);
    var s3 =
        store.folder().storesObjects()
            ? Optional.of(S3Services.start(store, telemetry, keys, events))
            : Optional.<S3Services>empty();
    var load = HttpServer.loadControl(store.system());

    var sealing = store.run().workers("sealing of old checksums");
    var sealsChecksums =
        s3.map(
                of ->
                    SealingWorker.start(
                        store.index(), of.streams(), store.pacing(), telemetry.crashes(), sealing))
            .orElseGet(() -> SealingWorker.watch(store.index(), sealing));
    var health =
        startHealth(store, new ServiceHealth(store, events, keys, s3, load, sealsChecksums));
    PaceMetrics.register(telemetry.metrics(), health, store.pacing());
    return new NodeServices(store, telemetry, events, keys, s3, load, new GarbageHold(), health);
  }

  private static NodeHealth startHealth(OpenedStore store, ServiceSources services) {
    var parts =
        new NodeHealth.Parts(
            store.data().clusterId(),
            store.settings(),
            store.index(),
            store.drives(),
            store.run().platform().disks(),
            store.copies(),
            store.blobs().shortWrites(),
            store.role()::healing,
            store.layouts()::status,
            store.quarantine(),
            store.time(),
            store.pacing(),
            services,
            store.workers());
    return store.stops().add("health", store.role().startHealth(parts));
  }
}
