package coffer.node.start;

import coffer.http.s3.access.LifecycleAccess;
import coffer.node.index.GroupBlobLists;
import coffer.node.object.lifecycle.GarbageCheck;
import coffer.node.object.lifecycle.Housekeeping;
import coffer.node.object.lifecycle.Recoding;
import coffer.node.peer.placement.BucketHome;
import coffer.node.runtime.clock.Intervals;
import coffer.node.runtime.pace.Work;
import coffer.node.storage.quarantine.Sweep;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The start of the periodic work on objects. Most of it deletes: garbage, expired objects, orphans.
 */
final class ObjectUpkeep {
  private static final Duration LOCKED_KEYS_INTERVAL = Duration.ofSeconds(5);

  /** After a start, requests come first. */
  private static final Duration SWEEP_DELAY_MAX = Duration.ofMinutes(10);

  private ObjectUpkeep() {}

  /** Returns the way to collect garbage without the usual grace period. */
  static Runnable start(NodeServices services, S3Services s3, Workers workers) {
    var store = services.store();
    var index = store.index();
    var settings = store.settings();
    var metrics = services.telemetry().metrics();
    var crashes = services.telemetry().crashes();
    var accounts = services.keys().accounts();
    // No blob is deleted while a backup needs it, or while the index may be wrong about it.
    BooleanSupplier held =
        () -> services.backupHold().inForce() || index.diverged() || index.isReadOnly();

    var housekeeping =
        new Housekeeping(workers, index.index(), settings.lifecycle(), store.time(), metrics);
    var inUse =
        new GarbageCheck(
            NodeHolds.start(s3.streams().holds(), services, workers),
            GroupBlobLists.own(index),
            store.drives().violations());
    var collectGarbage =
        housekeeping.startGarbageCollection(
            index::directory,
            store.blobs(),
            store.drives(),
            held,
            inUse,
            store.role() instanceof StandaloneRole);
    var access = new LifecycleAccess(settings.clients().strictness(), store.clock());
    housekeeping.startLifecycle(
        accounts::ids,
        bucket -> index.index().leads(BucketHome.group(bucket)) && access.permits(bucket),
        services.events().pause()::isInForce,
        index.keyRing(),
        crashes);
    startSweep(store, held, workers);
    Recoding.start(
        workers,
        index,
        store.blobs().rewrites(),
        held,
        store.pacing().throttle(Work.REPAIR),
        metrics);

    workers
        .once(
            "review of configurations",
            () -> LegacyConfigurations.buckets(index.index(), accounts.ids(), crashes))
        .quietly()
        .wakeIn(Intervals.seconds(2));
    workers.every(LOCKED_KEYS_INTERVAL, "dependents of keys to be deleted", s3.deletions()::review);
    NodeQuotas.start(index, accounts, workers);
    return collectGarbage;
  }

  /** Starts the search for blobs that the index does not refer to. */
  private static void startSweep(OpenedStore store, BooleanSupplier held, Workers workers) {
    var grace = store.settings().lifecycle().garbageGrace();
    var sweep =
        switch (store.role()) {
          case MemberRole _ -> Sweep.inCluster(store.quarantine(), grace, held);
          case StandaloneRole _ ->
              Sweep.standalone(
                  store.quarantine(),
                  Collections.min(List.of(grace, SWEEP_DELAY_MAX)),
                  store.time().dates(),
                  held);
        };
    store.index().events().onReload(sweep::request);
    workers.every(Intervals.seconds(2), "sweep", sweep::run);
  }
}
