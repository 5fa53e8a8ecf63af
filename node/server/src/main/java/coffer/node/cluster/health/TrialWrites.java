package coffer.node.cluster.health;

import coffer.node.index.log.DiskFull;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Finds out whether writes to the data folder hang or fail, also while no client writes. A worker
 * rewrites and flushes one block of an unlinked file. Only that worker ever waits for the disk.
 */
final class TrialWrites implements AutoCloseable {
  static final Duration STALLED_AFTER = Duration.ofSeconds(5);

  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final Duration STOP_MAX = Duration.ofMillis(500);
  private static final int BLOCK_BYTES = 4096;

  private final Path folder;
  private final LongSupplier appliedEntries;
  private final LongSupplier nanoTime;
  private volatile Optional<Worker> worker = Optional.empty();

  private volatile boolean failing;

  /** One file on each file system, by device. Used only by the worker. */
  private final Map<Object, FileChannel> files = new HashMap<>();

  // Guarded by this.
  private boolean writing;
  private long lastApplied;
  private long progressNanos;

  /**
   * @param appliedEntries grows while the logs are flushed, which tells a busy disk from a stalled
   *     one; must not block
   */
  TrialWrites(Path folder, LongSupplier appliedEntries, LongSupplier nanoTime) {
    this.folder = folder;
    this.appliedEntries = appliedEntries;
    this.nanoTime = nanoTime;
  }

  void start(Workers workers) {

    worker =
        Optional.of(
            workers
                .every(PAUSE, "trial write to the data folder", () -> time(this::write))
                .quietly()
                .atStop(this::closeFiles));
  }

  void time(Workers.Task write) throws Exception {
    setWriting(true);
    try {
      write.run();
      failing = false;
    } catch (IOException failed) {
      // A full disk has a condition of its own.
      failing = !DiskFull.in(failed);
      // The next attempt takes new files, since only their blocks may be bad.
      closeFiles();
      throw failed;
    } finally {
      setWriting(false);
    }
  }

  private synchronized void setWriting(boolean begun) {
    writing = begun;
    lastApplied = appliedEntries.getAsLong();
    progressNanos = nanoTime.getAsLong();
  }

  synchronized boolean isStalled() {
    if (appliedEntries.getAsLong() != lastApplied) {
      setWriting(writing);
    }
    return writing && nanoTime.getAsLong() - progressNanos >= STALLED_AFTER.toNanos();
  }

  boolean isFailing() {
    return failing;
  }

  private void write() throws IOException {
    if (files.isEmpty()) {
      openFiles();
    }
    for (var file : files.values()) {
      file.write(ByteBuffer.allocate(BLOCK_BYTES), 0);
      file.force(false);
    }
  }

  /** The log and the index may each have a disk of their own. */
  private void openFiles() throws IOException {
    for (var part : List.of(folder, folder.resolve("raft"), folder.resolve("index"))) {
      var device = Files.getAttribute(part, "unix:dev");
      if (!files.containsKey(device)) {
        // Java unlinks such a file as soon as it is open.
        files.put(
            device,
            FileChannel.open(
                part.resolve("probe"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE));
      }
    }
  }

  private void closeFiles() {
    for (var file : files.values()) {
      try {
        file.close();
      } catch (IOException failed) {
        // The file has no content that could be lost.
      }
    }
    files.clear();
  }

  /** Does not interrupt the worker, since that would wait for a write that hangs. */
  @Override
  public void close() {
    worker.ifPresent(
        running -> {
          running.stop();
          running.awaitEnd(STOP_MAX);
        });
  }
}
