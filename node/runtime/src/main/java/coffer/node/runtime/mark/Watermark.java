package coffer.node.runtime.mark;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The watermark of a log: the last write that was acknowledged as durable, in a file of its own.
 * Damage in the middle of a log looks like its end; a log that ends below the watermark has lost
 * acknowledged writes.
 *
 * <p>It is written with each acknowledgement, but synced later by {@link DelayedFsync}, so that a
 * write costs one fsync. After a power cut it may therefore be up to 100 ms old.
 *
 * <p>Stored as a {@link TwoSlotFile} of one number, the write's sequence number.
 */
public final class Watermark implements AutoCloseable {
  private final TwoSlotFile file;
  private final DelayedFsync force;
  private volatile long sequence;

  private Watermark(Path path, TwoSlotFile file) {
    this.file = file;
    this.force = DelayedFsync.of(path.toString(), file);
    this.sequence = file.number(0);
  }

  /**
   * Opens the file. One that is missing or damaged begins at 0, which is always a true lower bound.
   */
  public static Watermark open(Path path) throws IOException {
    var file = TwoSlotFile.openOrReplace(path, 1);
    try {

      file.fill();
      return new Watermark(path, file);
    } catch (IOException | RuntimeException failed) {
      file.close();
      throw failed;
    }
  }

  /** Every write up to this sequence number was acknowledged. */
  public long sequence() {
    return sequence;
  }

  /**
   * Raises the watermark to {@code durable}, unless it is higher already.
   *
   * @param durable a sequence number whose log record is on disk
   */
  public void advance(long durable) throws IOException {
    if (durable <= sequence) {
      return;
    }
    synchronized (this) {
      if (durable > sequence) {
        store(durable);
      }
    }
  }

  private void store(long durable) throws IOException {
    file.write(durable);
    force.due();
    sequence = durable;
  }

  @Override
  public void close() throws IOException {
    // The last sync fails on a disk that went read-only, and an open file would keep it mounted.
    try (file) {
      force.close();
    }
  }
}
