package coffer.node.index.log.file;

import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogPosition;
import coffer.node.runtime.mark.DelayedFsync;
import coffer.node.runtime.mark.TwoSlotFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The watermark of a Raft log: its last acknowledged entry, in a file beside the log. Ratis takes a
 * damaged length in its last segment for an incomplete entry, and drops everything from there on; a
 * log that ends before the watermark has lost acknowledged entries.
 *
 * <p>It is written with each acknowledgement, but synced later by {@link DelayedFsync}, so that an
 * entry costs one fsync. After a power cut it may therefore be up to 100 ms old.
 *
 * <p>A {@link TwoSlotFile} of two numbers, the entry's term and index.
 */
public final class LogWatermark implements AutoCloseable {
  private final TwoSlotFile file;
  private final DelayedFsync force;
  private LogPosition position;
  private boolean closed;

  private LogWatermark(Path path, TwoSlotFile file) {
    this.file = file;
    position = new LogPosition(file.number(0), file.number(1));
    force = DelayedFsync.of(path.toString(), file);
  }

  /**
   * Opens the watermark, and creates it if there is none.
   *
   * @throws DamagedLogException when neither slot is valid
   */
  public static LogWatermark open(Path path) throws IOException {
    var fresh = Files.notExists(path);
    var file = LogFiles.readable(path, _ -> TwoSlotFile.open(path, 2));
    try {
      if (!file.found() && !fresh && file.size() > TwoSlotFile.SLOT_BYTES) {
        throw new DamagedLogException("both slots of " + path + " are damaged");
      }
      file.fill();
      return new LogWatermark(path, file);
    } catch (IOException | RuntimeException failed) {
      file.close();
      throw failed;
    }
  }

  public synchronized LogPosition position() {
    return position;
  }

  /** Raises the watermark; entries are acknowledged in order. */
  public synchronized void acknowledged(LogPosition at) {
    if (closed || at.index() <= position.index()) {
      return;
    }
    position = at;
    try {
      store();
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot write the watermark of the log", failed);
    }
    force.due();
  }

  private void store() throws IOException {
    file.write(position.term(), position.index());
  }

  @Override
  public void close() throws IOException {
    synchronized (this) {
      closed = true;
    }
    // The last sync fails on a disk that went read-only, and an open file would keep it mounted.
    try (file) {
      force.close();
    }
  }
}
