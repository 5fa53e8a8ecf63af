package coffer.node.storage.drive;

import coffer.kms.stage.Backoff;
import coffer.node.runtime.clock.Intervals;
import java.time.Duration;

/**
 * The times by which drives are watched.
 *
 * @param look between two looks at a drive's identity and free space
 * @param probe between two trial writes
 * @param stall without an answer, after which lookups go on without the drive
 * @param hung without an answer, after which it is taken out of service
 * @param start how long a start or a command waits for a folder to be read
 */
record Patience(Duration look, Duration probe, Duration stall, Duration hung, Duration start) {

  /** A system property shortens the wait for a hung drive in tests. */
  static final Patience USUAL =
      new Patience(
          Intervals.seconds(1),
          Duration.ofSeconds(15),
          Duration.ofSeconds(2),
          Duration.ofMillis(Long.getLong("coffer.drive.hung.ms", 30_000)),
          Duration.ofSeconds(5));

  /** Between two checks of the calls in progress. */
  Duration tick() {
    return stall.dividedBy(8);
  }

  /** The pause after so many failures in a row: from {@link #look} up to 512 times that. */
  Duration pauseAfter(int failures) {
    return new Backoff(look, look.multipliedBy(512)).pause(failures - 1);
  }
}
