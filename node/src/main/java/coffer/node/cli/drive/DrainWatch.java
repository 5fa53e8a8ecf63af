package coffer.node.cli.drive;

import coffer.node.admin.storage.DriveAnswer.Drive;
import coffer.node.cluster.status.ActivityText;
import coffer.node.config.StartException;
import coffer.node.runtime.Count;
import coffer.node.storage.drive.DriveStatus.State;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The course of a drain, from repeated looks at its drive. Pure but for the lines that it prints.
 */
public final class DrainWatch {
  private static final Duration LINE_PAUSE = Duration.ofSeconds(5);

  private final Consumer<String> out;
  private long mostBytes;
  private Duration shownAt = LINE_PAUSE.negated();
  private String shown = "";

  public DrainWatch(Consumer<String> out) {
    this.out = out;
  }

  /**
   * @param elapsed since the first look
   * @return whether the drive is drained
   * @throws StartException if waiting does not help
   */
  public boolean look(Drive drive, Duration elapsed) {
    if (drive.is(State.DRAINED)) {
      return true;
    }
    if (drive.outOfService()) {
      throw new StartException(
          "%s is %s, and cannot be drained: %s. The drain goes on when it is back"
              .formatted(drive.folder(), drive.state(), drive.reason()));
    }
    if (!drive.is(State.DRAINING)) {
      throw new StartException("the drain of " + drive.folder() + " was cancelled");
    }
    mostBytes = Math.max(mostBytes, drive.storedBytes());
    if (drive.stuck()) {
      throw new StartException(
          ("the drain of %s is stuck: %s. The node keeps trying; \"coffer drive add\" with this"
                  + " folder cancels the drain")
              .formatted(drive.folder(), drive.reason()));
    }
    show(drive, elapsed);
    return false;
  }

  private void show(Drive drive, Duration elapsed) {
    var line =
        "coffer: %d %% moved, %s in %s left%s"
            .formatted(
                mostBytes == 0 ? 0 : (int) (100.0 * (mostBytes - drive.storedBytes()) / mostBytes),
                ActivityText.size(drive.storedBytes()),
                Count.of(drive.pieces(), "piece"),
                drive.reason().isEmpty() ? "" : "; waiting: " + drive.reason());
    if (!line.equals(shown) && elapsed.minus(shownAt).compareTo(LINE_PAUSE) >= 0) {
      out.accept(line);
      shown = line;
      shownAt = elapsed;
    }
  }
}
