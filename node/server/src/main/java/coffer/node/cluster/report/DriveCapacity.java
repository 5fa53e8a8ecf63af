package coffer.node.cluster.report;

import coffer.node.index.record.NodeCapacity;
import coffer.node.storage.disk.FreeSpace;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.DriveStatus.State;
import java.util.List;

/** The capacity of a node, from the state of its drives. Pure. */
public final class DriveCapacity {
  private DriveCapacity() {}

  public static NodeCapacity of(List<DriveStatus> drives) {
    return without("", drives);
  }

  /** As if the drive with this id were being drained. */
  public static NodeCapacity without(String driveId, List<DriveStatus> drives) {
    var all = drives.stream().map(DriveReport::of).toList();
    var staying =
        all.stream().filter(drive -> !drive.leaving() && !drive.id().equals(driveId)).toList();
    var working = staying.stream().filter(DriveReport::inService).toList();
    return new NodeCapacity(
        working.stream().map(drive -> drive.storedBytes() + room(drive, working)).toList(),
        all.stream().filter(DriveReport::inService).mapToLong(DriveReport::storedBytes).sum(),
        Math.max(1, staying.size()),
        !working.isEmpty() && working.stream().allMatch(drive -> drive.is(State.FULL)));
  }

  /** What pieces may still use of a drive. Folders on one file system share its free space. */
  public static long room(DriveReport drive, List<DriveReport> working) {
    long sharing = working.stream().filter(other -> other.disk().equals(drive.disk())).count();
    return drive.is(State.FULL)
        ? 0
        : Math.max(0, drive.freeBytes() - FreeSpace.reserveOf(drive.bytes())) / sharing;
  }
}
