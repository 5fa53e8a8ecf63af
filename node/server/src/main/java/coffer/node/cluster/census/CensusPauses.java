package coffer.node.cluster.census;

import coffer.node.runtime.clock.Intervals;
import coffer.stage.Backoff;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The pauses between the counts of one group. For one thread. */
final class CensusPauses {
  static final Duration MIN = Intervals.seconds(2);
  private static final int FACTOR = 10;

  /** With a millisecond for each blob, the limit of the pause while blobs are being repaired. */
  private static final Duration REPAIRING = Duration.ofSeconds(15);

  private final Duration ifWhole;
  private Duration retry = Duration.ZERO;

  /**
   * @param ifWhole the least pause after a count that found nothing
   */
  CensusPauses(Duration ifWhole) {
    this.ifWhole = ifWhole;
  }

  /**
   * Returns the pause after a count. One without a result has usually waited for a node, and the
   * numbers are unknown until the next, so that starts soon; later with each failure in a row.
   */
  Duration after(Duration took, Optional<BlobCensus> result) {
    var usual = Collections.max(List.of(MIN, took.multipliedBy(FACTOR)));
    if (result.isEmpty()) {
      retry = new Backoff(MIN, usual).after(retry);
      return retry;
    }
    retry = Duration.ZERO;
    if (result.get().incomplete() == 0) {
      return Collections.max(List.of(ifWhole, usual));
    }
    // A count that took longer has waited for a slow node, and has no work to rest from.
    long blobs = result.get().blobs();
    return blobs == 0 ? usual : Collections.min(List.of(usual, REPAIRING.plusMillis(blobs)));
  }
}
