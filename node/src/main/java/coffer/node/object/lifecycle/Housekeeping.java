package coffer.node.object.lifecycle;

import coffer.kms.ring.Bookmarks;
import coffer.kms.ring.KeyRing;
import coffer.kms.stage.Reason;
import coffer.metrics.Metrics;
import coffer.node.config.NodeSettings;
import coffer.node.index.ObjectIndex;
import coffer.node.runtime.clock.DurationText;
import coffer.node.runtime.clock.Intervals;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.runtime.dispatch.RepeatedTask;
import coffer.node.storage.BlobStore;
import coffer.node.storage.disk.LocalBlobs;
import coffer.store.bucket.Bucket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic tasks of a node. Each has a thread to itself while it runs, so that none can hold up
 * another, and none while it waits for its time. Two runs of one task never overlap.
 */
public final class Housekeeping implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);

  /** Delay at start, in favour of requests. */
  private static final Duration SOON = Intervals.seconds(2);

  private static final Duration FIRST_PAUSE_MAX = Duration.ofMinutes(1);

  /** Short, since a fast disk takes gigabytes in between. */
  private static final Duration SCARCE_INTERVAL = Duration.ofSeconds(5);

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("coffer-housekeeping").daemon().factory());
  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().name("coffer-housekeeping-", 1).daemon().factory());

  /** Schedules nothing, for a node without objects; {@link #every} adds tasks. */
  public Housekeeping() {}

  /**
   * Schedules lifecycle rules and garbage collection; {@link #every} adds further tasks.
   *
   * @param ours the buckets whose rules this node carries out now
   * @param held whether garbage must stay, for a backup or restore
   * @param ring keeps the positions of lifecycle rules; without it a restart begins them anew
   */
  public Housekeeping(
      ObjectIndex index,
      BlobStore blobs,
      LocalBlobs local,
      Supplier<Set<String>> accounts,
      Predicate<Bucket> ours,
      BooleanSupplier held,
      boolean standalone,
      NodeSettings.Lifecycle settings,
      NodeClock time,
      Optional<KeyRing> ring,
      Metrics metrics) {
    if (settings.dayIsShortened()) {
      LOG.warn(
          "lifecycle.day is {}, not 24 h: lifecycle rules delete objects sooner than their days"
              + " say; this is for testing rules",
          text(settings.day()));
    }
    var garbage =
        new GarbageCollection(
            index,
            blobs,
            local,
            held,
            settings.garbageGrace(),
            standalone,
            time.dates(),
            System::nanoTime);
    every(settings.garbageInterval(), "garbage", garbage::collect);
    every(SCARCE_INTERVAL, "garbage while room is scarce", garbage::collectIfScarce);
    metrics.counter(
        "coffer_garbage_collected_total",
        "Blobs of deleted objects that this node has garbage-collected.",
        garbage::collected);
    var rules =
        new LifecycleRun(
            new AccountBuckets(index, accounts),
            ours,
            settings,
            time::agreed,
            System::nanoTime,
            new Bookmarks<>(ring, "lifecycle", Position.class),
            new LifecycleProgress(metrics));
    every(rules.pause(), "lifecycle", rules::run);
  }

  private static String text(Duration day) {
    return day.toMinutes() > 0 ? DurationText.text(day.toMillis()) : day.toMillis() + " ms";
  }

  /** Runs a task shortly after the start, and retries it until it succeeds. */
  public void once(String name, Runnable work) {
    after(
        SOON,
        () -> {
          try {
            work.run();
          } catch (RuntimeException failed) {
            LOG.debug("{} failed and will be retried: {}", name, Reason.of(failed));
            once(name, work);
          }
        });
  }

  /** The pause before a task's first run: short, since the node may never run for an interval. */
  public static Duration firstPause(Duration interval) {
    return Collections.min(List.of(interval, FIRST_PAUSE_MAX));
  }

  /** Repeats a task with a fixed pause, after a {@link #firstPause}. */
  public void every(Duration interval, String name, Runnable work) {
    repeat(firstPause(interval), interval, new RepeatedTask(name, work));
  }

  private void repeat(Duration pause, Duration interval, Runnable task) {
    after(
        pause,
        () -> {
          task.run();
          repeat(interval, interval, task);
        });
  }

  private void after(Duration pause, Runnable task) {
    try {
      timer.schedule(() -> threads.execute(task), pause.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      LOG.debug("housekeeping has stopped");
    }
  }

  /** Stops the tasks; interrupts those that run, and waits briefly for them. */
  @Override
  public void close() {
    timer.shutdownNow();
    threads.shutdownNow();
    try {
      if (!threads.awaitTermination(2, TimeUnit.SECONDS)) {
        LOG.warn("housekeeping did not stop in time");
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
