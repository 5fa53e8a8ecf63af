package coffer.node.object.lifecycle;

import coffer.node.runtime.clock.Intervals;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.quarantine.Quarantine;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * A standalone node's search for blobs that no row names, which it hands to the {@link Quarantine}.
 * A crash leaves them behind, and so does a drive that was away while objects were deleted. Only
 * blobs that were begun before the start, or before drives last came or went, are considered.
 * Blocks.
 */
final class StandaloneSweep {
  /** Between two looks at the index while blobs are in quarantine. */
  private static final Duration INTERVAL = Duration.ofHours(1);

  private static final Duration RETRY = Intervals.seconds(60);

  private final LocalBlobs local;
  private final Quarantine quarantine;
  private final BooleanSupplier held;
  private final LongSupplier nanoTime;

  /** New writes must not make a loss look small. */
  private long blobsBefore;

  private final Duration delay;
  private final InstantSource clock;
  private final AtomicBoolean drivesChanged = new AtomicBoolean();
  private long drivesChangedMillis = Long.MIN_VALUE;

  private boolean looked;
  private long lookedAt;
  private Duration pause;
  private boolean failed;

  /**
   * @param held whether a backup or restore needs blobs that no row names
   * @param delay of the first look, in favour of requests, and of the look after a change of the
   *     drives
   */
  StandaloneSweep(
      LocalBlobs local,
      Quarantine quarantine,
      BooleanSupplier held,
      Duration delay,
      InstantSource clock,
      LongSupplier nanoTime) {
    this.delay = delay;
    this.clock = clock;
    this.local = local;
    this.quarantine = quarantine;
    this.held = held;
    this.nanoTime = nanoTime;
    blobsBefore = blobs();
    local.onServiceChange(() -> drivesChanged.set(true));
    lookedAt = nanoTime.getAsLong();
    // The operator may have put the right index back, and waits for the alert to end.
    pause = quarantine.state().paused() ? Duration.ZERO : delay;
  }

  /** Compares the blobs with the index, if it is time to. */
  void run() {
    if (drivesChanged.getAndSet(false)) {
      drivesChangedMillis = clock.millis();
      blobsBefore = blobs();
      // A drive that keeps coming and going must not put off a look that is planned.
      if (looked) {
        looked = false;
        lookedAt = nanoTime.getAsLong();
        pause = delay;
      }
    }
    if (!isTime() || held.getAsBoolean()) {
      return;
    }
    var list = quarantine.index();
    var catalogue = local.catalogue();
    if (!list.complete() || !catalogue.complete()) {
      return;
    }
    failed = true;
    lookedAt = nanoTime.getAsLong();
    pause = RETRY;
    var found = quarantine.compare();
    long blobs = Math.min(blobsBefore, catalogue.totals().blobs());
    quarantine.sweep(found, (partition, unnamed) -> earlier(unnamed), blobs, held);
    if (!held.getAsBoolean()) {
      looked = earlier(quarantine.skipped()).isEmpty();
      failed = false;
      lookedAt = nanoTime.getAsLong();
      pause = looked ? INTERVAL : RETRY;
    }
  }

  private Set<String> earlier(List<String> blobs) {
    return blobs.stream()
        .filter(blob -> !local.mayBeNew(blob) || LocalBlobs.millisOf(blob) <= drivesChangedMillis)
        .collect(Collectors.toSet());
  }

  private boolean isTime() {
    if (looked && quarantine.state().blobs() == 0) {
      return false;
    }
    return Duration.ofNanos(nanoTime.getAsLong() - lookedAt).compareTo(pause) >= 0
        || (!failed && quarantine.isDue());
  }

  private long blobs() {
    var catalogue = local.catalogue();
    return catalogue.complete() ? catalogue.totals().blobs() : Long.MAX_VALUE;
  }
}
