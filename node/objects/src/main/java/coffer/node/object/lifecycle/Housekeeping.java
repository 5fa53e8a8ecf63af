package coffer.node.object.lifecycle;

import coffer.kms.ring.Bookmarks;
import coffer.kms.ring.KeyRing;
import coffer.metrics.Metrics;
import coffer.node.index.ObjectIndex;
import coffer.node.object.hold.BlobsInUse;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.runtime.clock.DurationText;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.storage.BlobStore;
import coffer.node.storage.disk.LocalBlobs;
import coffer.store.bucket.Bucket;
import coffer.worker.CrashCounts;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The start of the workers that delete: garbage collection and lifecycle rules. */
public record Housekeeping(
    Workers workers,
    ObjectIndex index,
    LifecycleSettings settings,
    NodeClock time,
    Metrics metrics) {
  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);

  /** Short, since a fast disk takes gigabytes in between. */
  private static final Duration SCARCE_INTERVAL = Duration.ofSeconds(5);

  /**
   * Starts deleting the blobs of deleted objects.
   *
   * @param held whether garbage must stay, for a backup or restore
   * @return collects garbage without the usual grace period
   */
  public Runnable startGarbageCollection(
      Supplier<GroupDirectory> directory,
      BlobStore blobs,
      LocalBlobs local,
      BooleanSupplier held,
      BlobsInUse inUse,
      boolean standalone) {
    var garbage =
        new GarbageCollection(
            index,
            directory,
            blobs,
            local,
            held,
            inUse,
            settings.garbageGrace(),
            standalone,
            time.dates(),
            time::agreed,
            System::nanoTime);
    workers.every(settings.garbageInterval(), "garbage", garbage::collect);
    workers.every(SCARCE_INTERVAL, "garbage while room is scarce", garbage::collectIfScarce);
    metrics.counter(
        "coffer_garbage_collected_total",
        "Blobs of deleted objects that this node has garbage-collected.",
        garbage::collected);
    return garbage::collectUrgently;
  }

  /**
   * Starts carrying out lifecycle rules.
   *
   * @param ours the buckets whose rules this node carries out now
   * @param paused whether no rule may be carried out
   * @param ring keeps the positions of the rules across restarts
   */
  public void startLifecycle(
      Supplier<Set<String>> accounts,
      Predicate<Bucket> ours,
      BooleanSupplier paused,
      KeyRing ring,
      CrashCounts crashes) {
    if (settings.dayIsShortened()) {
      LOG.warn(
          "lifecycle.day is {}, not 24 h: lifecycle rules delete objects sooner than their days"
              + " say; this is for testing rules",
          text(settings.day()));
    }
    var rules =
        new LifecycleRun(
            new AccountBuckets(index, accounts),
            ours,
            settings,
            () -> time.agreed().filter(_ -> !paused.getAsBoolean()),
            System::nanoTime,
            new Bookmarks<>(Optional.of(ring), "lifecycle", Position.class),
            crashes,
            new LifecycleProgress(metrics));
    workers.every(rules.pause(), "lifecycle", () -> rules.run(time.lead().present()));
  }

  private static String text(Duration day) {
    return day.toMinutes() > 0 ? DurationText.text(day.toMillis()) : day.toMillis() + " ms";
  }
}
