package coffer.node.index.log.standalone;

import coffer.node.index.log.LogApplier;
import coffer.node.index.log.file.SegmentWriter;
import coffer.node.index.log.raft.RatisSettings;
import coffer.node.runtime.DiskErrors;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic snapshots of a {@link StandaloneLog}: flushes the state machine on a thread of its
 * own, while entries are appended, and purges the log files that a restart no longer needs.
 */
final class StandaloneSnapshots implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StandaloneSnapshots.class);

  /** Pause after a failed snapshot; the log keeps growing meanwhile. */
  private static final long PAUSE_NS = 10_000_000_000L;

  private final String group;
  private final LogApplier applier;
  private final SegmentWriter writer;
  private final Consumer<Throwable> onDiskFault;
  private long bytes;
  private long entries;
  private @Nullable Thread taking;
  private long notBefore = System.nanoTime();

  /**
   * @param onDiskFault called when the state could not be flushed because the disk is full or fails
   */
  StandaloneSnapshots(
      String group, LogApplier applier, SegmentWriter writer, Consumer<Throwable> onDiskFault) {
    this.group = group;
    this.applier = applier;
    this.writer = writer;
    this.onDiskFault = onDiskFault;
  }

  /** Counts an applied entry; starts a snapshot when one is due. */
  synchronized void applied(int entryBytes) {
    bytes += entryBytes;
    entries++;
    boolean due =
        bytes >= RatisSettings.SNAPSHOT_BYTES || entries >= RatisSettings.SNAPSHOT_ENTRIES;
    if (due && taking == null && System.nanoTime() - notBefore >= 0) {
      bytes = 0;
      entries = 0;
      taking = Thread.ofPlatform().daemon().name("log-snapshot").start(this::takeBeside);
    }
  }

  private void takeBeside() {
    boolean taken = take();
    synchronized (this) {
      taking = null;
      if (!taken) {
        notBefore = System.nanoTime() + PAUSE_NS;
      }
    }
  }

  private boolean take() {
    try {
      writer.drop(applier.persist().index());
      return true;
    } catch (IOException | RuntimeException failed) {
      LOG.error("cannot flush the state of {}; its log keeps growing", group, failed);
      if (DiskErrors.isFailedWrite(failed)) {
        // RocksDB recovers from a failed flush of its memtables only when it is reopened.
        onDiskFault.accept(failed);
      }
      return false;
    }
  }

  /** Takes a last snapshot, after all entries were applied. */
  @Override
  public void close() {
    Thread last;
    synchronized (this) {
      last = taking;
    }
    if (last != null) {
      try {
        last.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
    take();
  }
}
