package coffer.node.cluster.status;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The room on the disk of a data folder; zeros when it cannot be read. */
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
}
