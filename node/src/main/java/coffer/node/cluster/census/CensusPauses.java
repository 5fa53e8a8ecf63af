package coffer.node.cluster.census;

import coffer.node.runtime.clock.Intervals;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The pauses between the counts of one group. For one thread. */
final class CensusPauses {
  static final Duration MIN = Intervals.seconds(2);
  private static final int FACTOR = 10;

  private final Duration ifWhole;
  private Duration retry = MIN;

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
  Duration after(Duration took, Optional<Census> result) {
    var usual = Collections.max(List.of(MIN, took.multipliedBy(FACTOR)));
    if (result.isEmpty()) {
      var pause = Collections.min(List.of(retry, usual));
      retry = pause.multipliedBy(2);
      return pause;
    }
    retry = MIN;
    return result.get().incomplete() == 0 ? Collections.max(List.of(ifWhole, usual)) : usual;
  }
}
