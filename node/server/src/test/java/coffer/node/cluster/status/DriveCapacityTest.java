package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.report.DriveCapacity;
import coffer.node.index.record.NodeCapacity;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.DriveStatus.State;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DriveCapacityTest {
  private static final long GIB = 1L << 30;

  /** Of 100 GiB, with 10 stored and 21 free, of which one is the reserve. */
  private static DriveStatus drive(State state, String fileSystem) {
    return new DriveStatus(
        "id",
        Path.of("/"),
        false,
        state,
        "",
        Instant.EPOCH,
        state == State.DRAINING,
        100 * GIB,
        21 * GIB,
        1,
        10 * GIB,
        fileSystem,
        0,
        false);
  }

  @Test
  void foldersOnOneFileSystemShareItsRoom() {
    var drives =
        List.of(drive(State.SERVING, "a"), drive(State.SERVING, "a"), drive(State.SERVING, "b"));
    assertEquals(
        new NodeCapacity(List.of(20 * GIB, 20 * GIB, 30 * GIB), 30 * GIB, 3, false),
        DriveCapacity.of(drives));
  }

  @Test
  void failedDriveStaysInTheTopologyAndADrainingOneDoesNot() {
    var drives =
        List.of(drive(State.FULL, "a"), drive(State.HUNG, "b"), drive(State.DRAINING, "c"));
    assertEquals(new NodeCapacity(List.of(10 * GIB), 20 * GIB, 2, true), DriveCapacity.of(drives));
    assertEquals(
        new NodeCapacity(List.of(), 0, 1, false),
        DriveCapacity.of(List.of(drive(State.MISSING, ""))));
  }
}
