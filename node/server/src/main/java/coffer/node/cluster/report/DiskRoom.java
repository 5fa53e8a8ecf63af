package coffer.node.cluster.report;

import coffer.node.storage.drive.DriveStatus;
import java.util.HashSet;
import java.util.List;

/** The room on the drives of a node that new data can go to; zeros when it is not known. */
public record DiskRoom(long freeBytes, long bytes) {
  public static final DiskRoom NONE = new DiskRoom(0, 0);

  /** Counts a file system once, however many of the drives are folders on it. */
  public static DiskRoom of(List<DriveStatus> drives) {
    var counted = new HashSet<String>();
    long free = 0;
    long total = 0;
    for (var drive : drives) {
      if (drive.state().inService()
          && !drive.leaving()
          && (drive.fileSystem().isEmpty() || counted.add(drive.fileSystem()))) {
        free += drive.freeBytes();
        total += drive.totalBytes();
      }
    }
    return new DiskRoom(free, total);
  }
}
