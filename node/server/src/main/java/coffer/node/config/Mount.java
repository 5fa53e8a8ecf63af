package coffer.node.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * The file system that a folder is on, or would be created on, by what stays the same across boots.
 * Numbers of devices do not.
 *
 * @param point where it is mounted
 * @param kind its type, and the inode at that point, which tells a disk from its empty mount point
 *     even where either is bound into a container
 */
@NullMarked
record Mount(Path point, String kind) {
  /** Blocks. */
  static Mount of(Path folder) throws IOException {
    var point = HostFolder.resolved(folder);
    while (!Files.exists(point)) {
      point = point.resolveSibling("");
    }
    var device = Files.getAttribute(point, "unix:dev");
    // Both sides of such a mount have the same device.
    var top = MountTable.read().boundAt(point).orElse(Path.of("/"));
    for (var above = point.getParent();
        above != null
            && above.startsWith(top)
            && device.equals(Files.getAttribute(above, "unix:dev"));
        above = above.getParent()) {
      point = above;
    }
    return new Mount(point, type(point) + " " + Files.getAttribute(point, "unix:ino"));
  }

  private static String type(Path point) {
    try {
      return Files.getFileStore(point).type();
    } catch (IOException notInTheTableOfMounts) {
      return "unknown";
    }
  }

  /** Whether this is the file system that shows where the other was mounted. */
  boolean isBeneath(Mount earlier) {
    return earlier.point.startsWith(point) && !earlier.point.equals(point);
  }
}
