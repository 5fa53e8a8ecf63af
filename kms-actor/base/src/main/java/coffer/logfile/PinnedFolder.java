package coffer.logfile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/**
 * The folder that a path led to at one moment. Once its disk is unmounted, the path leads to the
 * mount point, and a file that is created by name lands on another disk. Blocks.
 */
public final class PinnedFolder {
  private final Path path;
  private final Optional<Object> inode;

  public PinnedFolder(Path path) {
    this.path = path;
    inode = inodeNow();
  }

  /** Pins the folder of a file. */
  public static PinnedFolder around(Path file) {
    return new PinnedFolder(file.toAbsolutePath().resolveSibling(""));
  }

  /** Whether the path leads to another folder now; false while it leads to none. */
  public boolean isReplaced() {
    var now = inodeNow();
    return inode.isPresent() && now.isPresent() && !now.equals(inode);
  }

  private Optional<Object> inodeNow() {
    try {
      return Optional.ofNullable(Files.readAttributes(path, BasicFileAttributes.class).fileKey());
    } catch (IOException gone) {
      return Optional.empty();
    }
  }
}
