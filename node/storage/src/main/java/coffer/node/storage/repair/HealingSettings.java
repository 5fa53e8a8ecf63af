package coffer.node.storage.repair;

import coffer.node.runtime.clock.Intervals;
import java.time.Duration;

/**
 * The limits and intervals of the repair.
 *
 * @param parallel least number of threads that build pieces
 * @param settle how long a new blob may take to arrive by itself
 * @param interval between two comparisons
 * @param quiet how long the map and the drives must be unchanged before surplus pieces are deleted
 */
public record HealingSettings(int parallel, Duration settle, Duration interval, Duration quiet) {

  /** The defaults; system properties shorten the waits for tests. */
  public static HealingSettings usual() {
    return new HealingSettings(
        4,
        Intervals.seconds(5),
        Duration.ofHours(1),
        Duration.ofMillis(Long.getLong("coffer.repair.quiet.ms", 120_000)));
  }
}
