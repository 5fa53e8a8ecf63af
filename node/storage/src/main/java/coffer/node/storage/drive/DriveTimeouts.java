package coffer.node.storage.drive;

import coffer.node.runtime.clock.Intervals;
import coffer.stage.Backoff;
import java.time.Duration;

/**
 * The times by which drives are watched, for their blobs and for the mirrors of the index alike.
 *
 * @param look between two looks at a drive's identity and free space
 * @param probe between two trial writes
 * @param stall the time without an answer after which lookups go on without the drive
 * @param answer how long a start, a command, a mirror or a roster waits for a drive
 * @param hung the time without an answer after which the drive is taken out of service
 * @param home the same for the folder that the node runs from, whose loss costs a restart
 */
public record DriveTimeouts(
    Duration look, Duration probe, Duration stall, Duration answer, Duration hung, Duration home) {

  /** System properties shorten the waits for a hung drive in tests. */
  public static final DriveTimeouts USUAL =
      new DriveTimeouts(
          Intervals.seconds(1),
          Duration.ofSeconds(15),
          Duration.ofSeconds(2),
          Duration.ofSeconds(5),
          Duration.ofMillis(Long.getLong("coffer.drive.hung.ms", 30_000)),
          Duration.ofMillis(Long.getLong("coffer.home.hung.ms", 30_000)));

  /** Returns how long the search for rosters waits for a drive, which may have to spin up first. */
  public Duration spinUp() {
    return answer.multipliedBy(3);
  }

  /** Between two checks of the calls in progress. */
  Duration tick() {
    return stall.dividedBy(8);
  }

  /** The pause after so many failures in a row: from {@link #look} up to 512 times that. */
  Duration pauseAfter(int failures) {
    return new Backoff(look, look.multipliedBy(512)).pause(failures - 1);
  }
}
