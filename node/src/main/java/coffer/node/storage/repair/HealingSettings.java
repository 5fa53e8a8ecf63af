package coffer.node.storage.repair;

import java.time.Duration;

/**
 * The limits and intervals of the repair.
 *
 * @param bytesPerSecond limit for copying from other nodes, where no throttle is given
 * @param parallel number of threads that copy
 * @param scrubBytesPerSecond limit for reading local blobs, where no throttle is given
 * @param scrubPause the least between two scrubs
 * @param settle how long a new blob may take to arrive by itself
 * @param interval between two comparisons
 * @param quiet how long the members must be unchanged before surplus blobs are deleted
 * @param grace how long an unreferenced blob may still be committed
 */
public record HealingSettings(
    long bytesPerSecond,
    int parallel,
    long scrubBytesPerSecond,
    Duration scrubPause,
    Duration settle,
    Duration interval,
    Duration quiet,
    Duration grace) {

  /** The defaults, with the grace of garbage; system properties shorten the scrub for tests. */
  public static HealingSettings usual(Duration grace) {
    return new HealingSettings(
        64L << 20,
        4,
        Long.getLong("coffer.scrub.mib", 8) << 20,
        Duration.ofMillis(Long.getLong("coffer.scrub.pause.ms", 600_000)),
        Duration.ofSeconds(5),
        Duration.ofHours(1),
        Duration.ofMinutes(2),
        grace);
  }
}
