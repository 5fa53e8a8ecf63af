package coffer.node.start;

import coffer.http.s3.operation.event.Listeners;
import coffer.node.index.erasure.Eraser;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.peer.tls.OperatorCertificate;
import java.util.Optional;

/**
 * Phase 6 of a start: the work that no request asks for. A store that is only read does none that
 * must record its progress, since that would be repeated without end.
 *
 * @param collectGarbage does so without the usual grace period; empty for a node without objects
 */
record BackgroundTasks(Optional<Runnable> collectGarbage) {

  static BackgroundTasks start(NodeGateway gateway) {
    var services = gateway.services();
    var store = services.store();
    boolean writable = !store.index().isReadOnly();
    store.settings().clients().certificate().ifPresent(own -> reloadCertificate(store, own));
    if (writable) {
      startErasure(store);
    }
    var housekeeping = store.run().workers("housekeeping");
    KeyUpkeep.start(gateway, housekeeping);
    if (services.s3().isEmpty()) {
      return new BackgroundTasks(Optional.empty());
    }

    var s3 = services.s3().get();
    var collectGarbage = ObjectUpkeep.start(services, s3, housekeeping);
    if (writable) {
      var protocol = gateway.s3().orElseThrow().gateway();
      NodeJobs.start(store, services.telemetry(), s3.jobs(), protocol);
      s3.replication().start(services, s3, protocol);
      new Deliveries(services, s3).startInventory();
    } else {
      housekeeping.interrupt();
    }
    store
        .run()
        .workers("review of listeners")
        .every(
            Listeners.REVIEW_INTERVAL,
            "review of listeners",
            () -> s3.listeners().review().toCompletableFuture().join());
    return new BackgroundTasks(Optional.of(collectGarbage));
  }

  private static void reloadCertificate(OpenedStore store, OperatorCertificate certificate) {
    store
        .run()
        .workers("watch of the TLS certificate")
        .every(
            OperatorCertificate.REFRESH_INTERVAL,
            "reloading the TLS certificate",
            () -> certificate.refresh(store.folder().wallClock().instant()));
  }

  /** Starts erasing deleted rows from the files of the index, and from those of its mirrors. */
  private static void startErasure(OpenedStore store) {
    var index = store.index();
    var mirrors = store.role().mirrors();
    Eraser.Mirrors inMirrors = mirrors.isPresent() ? mirrors.get()::erase : _ -> {};
    store
        .stops()
        .add(
            "erasure",
            Eraser.start(
                index.erasures(),
                index.erasedGroups(),
                store.data().path(),
                inMirrors,
                () -> index.level().reached(FeatureLevel.SECRECY),
                store.workers()));
  }
}
