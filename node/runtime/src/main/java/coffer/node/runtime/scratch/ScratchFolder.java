package coffer.node.runtime.scratch;

import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/**
 * A private folder that is deleted at the end. Its process holds a lock in it, so that the next one
 * knows the folders of killed processes, and deletes them.
 */
public record ScratchFolder(Path path, FileChannel lock) implements AutoCloseable {
  private static final String PREFIX = "coffer-scratch-";
  private static final String LOCK = "lock";

  /** Trying a lock of this very process would release it: see fcntl(2). */
  private static final String OWN = PREFIX + UUID.randomUUID() + "-";

  public static ScratchFolder in(Path parent) throws IOException {
    Files.createDirectories(parent);
    var path = Files.createTempDirectory(parent, OWN);
    // Gets its name once it is held, or another process could take the folder for abandoned.
    var file = path.resolve("locking");
    var lock = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    var folder = new ScratchFolder(path, lock);
    try {
      lock.lock();
      Files.move(file, path.resolve(LOCK));
      try (var others = Files.newDirectoryStream(parent, PREFIX + "*")) {
        others.forEach(folder::deleteIfAbandoned);
      }
      return folder;
    } catch (IOException failed) {
      folder.close();
      throw failed;
    }
  }

  private void deleteIfAbandoned(Path other) {
    try {
      if (other.getFileName().toString().startsWith(OWN)
          || !Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
          || !Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(path))) {
        return;
      }
      synchronized (ScratchFolder.class) {
        try (var its = FileChannel.open(other.resolve(LOCK), StandardOpenOption.WRITE)) {
          if (its.tryLock() != null) {
            delete(other);
          }
        }
      }
    } catch (IOException changing) {
      // Its process is making it, or another one is deleting it.
    }
  }

  /** The lock goes last, so that a deletion that is interrupted is taken up again. */
  private static void delete(Path tree) throws IOException {
    var lock = tree.resolve(LOCK);
    for (var file : Folders.list(tree)) {
      if (!file.equals(lock)) {
        Folders.delete(file);
      }
    }
    Folders.delete(tree);
  }

  @Override
  public void close() {
    try (lock) {
      delete(path);
    } catch (IOException left) {
      // To the next process, if the folder is still there.
    }
  }
}
