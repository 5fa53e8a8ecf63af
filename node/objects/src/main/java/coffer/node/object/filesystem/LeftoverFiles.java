package coffer.node.object.filesystem;

import coffer.stage.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The removal of files that a crash has left in a directory for uploads. Several nodes may serve
 * the same directory: each holds a lock, and only the first one removes anything.
 */
final class LeftoverFiles implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeftoverFiles.class);

  private final FileChannel lock;

  private LeftoverFiles(FileChannel lock) {
    this.lock = lock;
  }

  /**
   * Removes them if no other node serves the directory. To be called before the first write.
   *
   * @return the lock, to be held while the directory is served
   */
  static LeftoverFiles remove(OpenDirectory own) throws IOException {
    var lock =
        FileChannel.open(
            own.entry("lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            LinkOption.NOFOLLOW_LINKS);
    try {
      var alone = lock.tryLock();
      if (alone != null) {
        removeAll(own);
        alone.release();
      }
      lock.lock(0, Long.MAX_VALUE, true);
    } catch (IOException | OverlappingFileLockException unavailable) {
      // A file system without locks, or a second name for the same directory: the files stay.
      LOG.debug("leftover files were not removed: {}", Reason.of(unavailable));
    }
    return new LeftoverFiles(lock);
  }

  private static void removeAll(OpenDirectory own) throws IOException {
    try (var files = Files.newDirectoryStream(own.itself(), OpenDirectory.NEW_FILE + "*")) {
      for (var file : files) {
        Files.deleteIfExists(file);
      }
    }
    new UploadFolder(own).removeDeleted();
  }

  @Override
  public void close() {
    try {
      lock.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
