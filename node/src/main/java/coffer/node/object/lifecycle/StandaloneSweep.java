package coffer.node.object.lifecycle;

import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.quarantine.Quarantine;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * A standalone node's search for blobs that no row names, which it hands to the {@link Quarantine}.
 * A crash leaves them behind. Only those that no writer of this process can have begun are
 * considered, so that none belongs to a write in progress. Blocks.
 */
final class StandaloneSweep {
  /** Between two looks at the index while blobs are in quarantine. */
  private static final Duration INTERVAL = Duration.ofHours(1);

  private static final Duration RETRY = Duration.ofMinutes(1);

  private final LocalBlobs local;
  private final Quarantine quarantine;
  private final BooleanSupplier held;
  private final LongSupplier nanoTime;

  /** New writes must not make a loss look small. */
  private final long blobsAtStart;

  private boolean looked;
  private long lookedAt;
  private Duration pause;
  private boolean failed;

  /**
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
    var catalogue = local.catalogue();
    blobsAtStart = catalogue.complete() ? catalogue.totals().blobs() : Long.MAX_VALUE;
    lookedAt = nanoTime.getAsLong();
    // The operator may have put the right index back, and waits for the alert to end.
    pause = quarantine.state().paused() ? Duration.ZERO : delay;
  }

  /** Compares the blobs with the index, if it is time to. */
  void run() {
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
    long blobs = Math.min(blobsAtStart, catalogue.totals().blobs());
    quarantine.sweep(found, (partition, unnamed) -> earlier(unnamed), blobs, held);
    if (!held.getAsBoolean()) {
      looked = true;
      failed = false;
      lookedAt = nanoTime.getAsLong();
      pause = INTERVAL;
    }
  }

  private Set<String> earlier(List<String> blobs) {
    return blobs.stream().filter(blob -> !local.mayBeNew(blob)).collect(Collectors.toSet());
  }

  private boolean isTime() {
    if (looked && quarantine.state().blobs() == 0) {
      return false;
    }
    return Duration.ofNanos(nanoTime.getAsLong() - lookedAt).compareTo(pause) >= 0
        || (!failed && quarantine.isDue());
  }
}
