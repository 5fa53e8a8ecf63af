package coffer.node.cluster.status;

import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.DriveStatus.State;
import java.nio.file.Path;
import java.time.Instant;

/** Drives {@code /mnt/N} of 100 GiB, with 60 free. Number 0 is the data folder. */
public final class TestDrives {
  public static final long GIB = 1L << 30;

  /** The reason of a drain that is stuck. */
  public static final String LASTING = "no room";

  private TestDrives() {}

  public static DriveStatus drive(int number, State state) {
    return drive(number, state, "", state == State.DRAINED ? 0 : 1200, "fs" + number);
  }

  public static DriveStatus drive(
      int number, State state, String reason, long pieces, String fileSystem) {
    return new DriveStatus(
        "d000000" + number,
        Path.of("/mnt/" + number),
        number == 0,
        state,
        reason,
        Instant.EPOCH,
        state == State.DRAINING || state == State.DRAINED,
        100 * GIB,
        60 * GIB,
        pieces,
        pieces << 20,
        fileSystem,
        0,
        state == State.DRAINING && reason.equals(LASTING));
  }
}
