package coffer.node.lifecycle;

import coffer.node.blob.disk.LocalBlobs;
import coffer.node.quarantine.Quarantine;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A standalone node's search for blobs that no row names, which it hands to the {@link Quarantine}.
 * A crash leaves them behind. Only those present at the start are considered, so that none belongs
 * to a write in progress. Blocks.
 */
final class StandaloneSweep {
  /** Between two looks at the index while blobs are in quarantine. */
  private static final Duration INTERVAL = Duration.ofHours(1);

  private static final Duration RETRY = Duration.ofMinutes(1);

  private final LocalBlobs local;
  private final Quarantine quarantine;
  private final BooleanSupplier held;
  private final LongSupplier nanoTime;
  private long blobs;
  private Set<String> suspects;
  private long lookedAt;
  private Duration pause;
  private boolean failed;

  /**
   * Lists the blobs; call it before anything is written.
   *
   * @param held whether a backup or restore needs blobs that no row names
   * @param delay of the first look, in favour of requests
   */
  StandaloneSweep(
      LocalBlobs local,
      Quarantine quarantine,
      BooleanSupplier held,
      Duration delay,
      LongSupplier nanoTime) {
    this.local = local;
    this.quarantine = quarantine;
    this.held = held;
    this.nanoTime = nanoTime;
    suspects = present();
    blobs = suspects.size();
    lookedAt = nanoTime.getAsLong();
    // The operator may have put the right index back, and waits for the alert to end.
    pause = quarantine.state().paused() ? Duration.ZERO : delay;
  }

  /** Compares the blobs with the index, if it is time to. */
  void run() {
    if (!isTime() || held.getAsBoolean()) {
      return;
    }
    failed = true;
    lookedAt = nanoTime.getAsLong();
    pause = RETRY;
    var unknown = quarantine.references().unnamed(suspects);
    if (!unknown.isEmpty()) {
      // Garbage that was collected since the start has no row either.
      var present = present();
      unknown.removeIf(blob -> !present.contains(blob));
      blobs = Math.min(blobs, present.size());
    }
    quarantine.sweep(unknown, unknown, blobs, held).forEach(unknown::remove);
    suspects = Set.copyOf(unknown);
    failed = false;
    pause = INTERVAL;
  }

  private boolean isTime() {
    if (suspects.isEmpty() && quarantine.state().blobs() == 0) {
      return false;
    }
    return Duration.ofNanos(nanoTime.getAsLong() - lookedAt).compareTo(pause) >= 0
        || (!failed && quarantine.isDue());
  }

  private Set<String> present() {
    return local.blobs().toCompletableFuture().join().keySet();
  }
}
