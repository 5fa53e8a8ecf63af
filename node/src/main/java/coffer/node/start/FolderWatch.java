package coffer.node.start;

import coffer.node.config.DataFolder;
import coffer.node.runtime.dispatch.RepeatedTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watch for another data folder at the path of the running one, as when a disk is mounted late.
 * RocksDB creates files by name, even while it closes, so an orderly stop would damage that folder.
 */
final class FolderWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FolderWatch.class);
  private static final long PAUSE_MS = 250;

  private final Path folder;
  private final boolean member;
  private final Optional<Object> opened;
  private final Runnable displaced;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("coffer-folder").daemon().factory());

  /**
   * Starts watching. Blocks.
   *
   * @param member whether the node is in a cluster, whose log would go on even in an empty mount
   *     point
   */
  FolderWatch(Path folder, boolean member, Runnable displaced) {
    this.member = member;
    this.folder = folder;
    this.displaced = displaced;
    opened = identity();
    thread.scheduleWithFixedDelay(
        new RepeatedTask("watching the data folder", this::look),
        PAUSE_MS,
        PAUSE_MS,
        TimeUnit.MILLISECONDS);
  }

  /** Looks at once, but waits only briefly for a drive that hangs. */
  void lookNow() {
    try {
      CompletableFuture.runAsync(this::look, thread)
          .completeOnTimeout(null, 2 * PAUSE_MS, TimeUnit.MILLISECONDS)
          .join();
    } catch (RejectedExecutionException ended) {
      // It has found another folder, or the node has stopped.
    }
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
      thread.shutdown();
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
    thread.shutdown();
  }
}
