package coffer.node.folder.mirror;

import coffer.node.runtime.clock.Intervals;
import java.time.Duration;

/**
 * How long a drive may take before the node goes on without it.
 *
 * @param drive for a mirror, or a roster
 * @param home for the drive that the node runs from, whose loss costs a restart
 * @param tick between two looks at all drives
 */
record Patience(Duration drive, Duration home, Duration tick) {
  /** A system property shortens the wait for a hung data folder in tests. */
  static final Patience USUAL =
      new Patience(
          Duration.ofSeconds(5),
          Duration.ofMillis(Long.getLong("coffer.home.hung.ms", 30_000)),
          Intervals.seconds(1));

  /** For the first look at a drive, which may have to spin up. */
  Duration start() {
    return drive.multipliedBy(3);
  }
}
