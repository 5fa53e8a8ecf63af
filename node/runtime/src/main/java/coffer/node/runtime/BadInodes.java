package coffer.node.runtime;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deals with files whose inode is damaged. A folder still lists such a file, but until fsck has
 * run, it cannot be opened, deleted or replaced. All methods block.
 */
public final class BadInodes {
  private static final Logger LOG = LoggerFactory.getLogger(BadInodes.class);

  private BadInodes() {}

  /** Whether a file has a bad inode. This opens it, which releases the process's locks on it. */
  public static boolean isBad(Path file) {
    try {
      if (Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
        FileChannel.open(file).close();
      }
      return false;
    } catch (NoSuchFileException missing) {
      return false;
    } catch (IOException failed) {
      return DiskErrors.isIoError(failed);
    }
  }

  /** The entries of a folder for which {@link #isBad} holds. */
  public static List<Path> in(Path folder) throws IOException {
    return Folders.list(folder).stream().filter(BadInodes::isBad).toList();
  }

  /**
   * As {@link Folders#delete}, but a folder that keeps a bad inode is renamed, to free its name.
   */
  public static void deleteOrSetAside(Path tree) throws IOException {
    if (!deleteReadable(tree)) {
      var aside = tree.resolveSibling("unreadable-" + UUID.randomUUID());
      Files.move(tree, aside, StandardCopyOption.ATOMIC_MOVE);
      LOG.warn("{} has files that cannot be deleted: run fsck, and then delete it", aside);
    }
  }

  /** Returns whether nothing is left. */
  private static boolean deleteReadable(Path tree) throws IOException {
    boolean deletable = !isBad(tree);
    if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
      for (var entry : Folders.list(tree)) {
        deletable &= deleteReadable(entry);
      }
    }
    if (deletable) {
      Files.deleteIfExists(tree);
    }
    return deletable;
  }
}
