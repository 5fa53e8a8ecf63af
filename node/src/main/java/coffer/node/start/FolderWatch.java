package coffer.node.start;

import coffer.node.config.DataFolder;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watch for another data folder at the path of the running one, as when a disk is mounted late.
 * RocksDB creates files by name, even while it closes, so an orderly stop would damage that folder.
 */
final class FolderWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FolderWatch.class);
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final Path folder;
  private final boolean member;
  private final Optional<Object> opened;
  private final Runnable displaced;
  private final Worker worker;

  /**
   * Starts watching. Blocks.
   *
   * @param member whether the node is in a cluster, whose log would go on even in an empty mount
   *     point
   */
  FolderWatch(Path folder, boolean member, Runnable displaced, Workers workers) {
    this.member = member;
    this.folder = folder;
    this.displaced = displaced;
    opened = identity();
    worker = workers.every(PAUSE, "watch of the data folder", this::look);
  }

  /** Looks at once, but waits only briefly for a drive that hangs. */
  void lookNow() {
    worker.runNow(PAUSE.multipliedBy(2));
  }

  private void look() {
    var now = identity();
    // Asked twice, since the disk may have been away for the first answer, and back for its files.
    if (now.isPresent()
        && !now.equals(opened)
        && (member || DataFolder.exists(folder))
        && now.equals(identity())) {
      LOG.error(
          "another folder has taken the place of {}: was a disk mounted or unmounted? The process"
              + " must end at once, so that it writes nothing there",
          folder);
      worker.stop();
      displaced.run();
    }
  }

  private Optional<Object> identity() {
    try {
      return Optional.ofNullable(Files.readAttributes(folder, BasicFileAttributes.class).fileKey());
    } catch (IOException gone) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    worker.stop();
  }
}
