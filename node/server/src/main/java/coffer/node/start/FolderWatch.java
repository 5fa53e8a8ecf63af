package coffer.node.start;

import coffer.logfile.PinnedFolder;
import coffer.node.config.DataFolder;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Duration;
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
  private final PinnedFolder opened;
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
    opened = new PinnedFolder(folder);
    worker = workers.every(PAUSE, "watch of the data folder", this::look);
  }

  /** Looks at once, but waits only briefly for a drive that hangs. */
  void lookNow() {
    worker.runNow(PAUSE.multipliedBy(2));
  }

  private void look() {
    // Asked twice, since the disk may have been away for the first answer, and back for its files.
    if (opened.isReplaced() && (member || DataFolder.exists(folder)) && opened.isReplaced()) {
      LOG.error(
          "another folder has taken the place of {}: was a disk mounted or unmounted? The process"
              + " must end at once, so that it writes nothing there",
          folder);
      worker.stop();
      displaced.run();
    }
  }

  @Override
  public void close() {
    worker.stop();
  }
}
