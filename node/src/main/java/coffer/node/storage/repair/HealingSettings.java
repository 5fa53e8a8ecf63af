package coffer.node.storage.repair;

import java.time.Duration;

/**
 * The limits and intervals of the repair.
 *
 * @param parallel number of threads that copy
 * @param scrubPause the least between two scrubs
 * @param settle how long a new blob may take to arrive by itself
 * @param interval between two comparisons
 * @param quiet how long the members must be unchanged before surplus blobs are deleted
 * @param grace how long an unreferenced blob may still be committed
 */
public record HealingSettings(
    int parallel,
    Duration scrubPause,
    Duration settle,
    Duration interval,
    Duration quiet,
    Duration grace) {

  /** The defaults, with the grace of garbage; a system property shortens the scrub for tests. */
  public static HealingSettings usual(Duration grace) {
    return new HealingSettings(
        4,
        Duration.ofMillis(Long.getLong("coffer.scrub.pause.ms", 600_000)),
        Duration.ofSeconds(5),
        Duration.ofHours(1),
        Duration.ofMinutes(2),
        grace);
  }
}
