package coffer.node.cluster.layout;

import coffer.node.index.record.NodeCapacity;
import coffer.node.storage.disk.FreeSpace;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.DriveStatus.State;
import java.util.List;

/** The capacity of a node, from the state of its drives. Pure. */
final class DriveCapacity {
  private DriveCapacity() {}

  static NodeCapacity of(List<DriveStatus> drives) {
    var staying = drives.stream().filter(drive -> !drive.leaving()).toList();
    var working = staying.stream().filter(drive -> drive.state().inService()).toList();
    return new NodeCapacity(
        working.stream().map(drive -> drive.storedBytes() + room(drive, working)).toList(),
        drives.stream()
            .filter(drive -> drive.state().inService())
            .mapToLong(DriveStatus::storedBytes)
            .sum(),
        Math.max(1, staying.size()),
        !working.isEmpty() && working.stream().allMatch(drive -> drive.state() == State.FULL));
  }

  /** Folders on one file system share its free space. */
  private static long room(DriveStatus drive, List<DriveStatus> working) {
    long sharing =
        drive.fileSystem().isEmpty()
            ? 1
            : working.stream()
                .filter(other -> other.fileSystem().equals(drive.fileSystem()))
                .count();
    return Math.max(0, drive.freeBytes() - FreeSpace.reserveOf(drive.totalBytes())) / sharing;
  }
}
