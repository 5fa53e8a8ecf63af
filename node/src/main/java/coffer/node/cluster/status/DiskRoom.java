package coffer.node.cluster.status;

import coffer.node.storage.drive.DriveStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;

/** The room on the drives of a node that new data can go to; zeros when it is not known. */
public record DiskRoom(long freeBytes, long bytes) {
  static final DiskRoom NONE = new DiskRoom(0, 0);

  /** Asks the file system, which answers from memory. */
  public static DiskRoom of(Path folder) {
    try {
      var disk = Files.getFileStore(folder);
      return new DiskRoom(disk.getUsableSpace(), disk.getTotalSpace());
    } catch (IOException failed) {
      return NONE;
    }
  }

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
