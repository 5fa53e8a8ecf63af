package coffer.node.runtime.mark;

import coffer.stage.Reason;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The delayed sync of a file, a tenth of a second after it was written to, however often that was.
 * It is for watermarks, which would otherwise cost each acknowledged write a second fsync. A killed
 * process loses nothing; a power cut loses the last 100 ms.
 */
public final class DelayedFsync implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DelayedFsync.class);
  private static final long PAUSE_MS = 100;

  private final TwoSlotFile file;
  private final String name;
  private volatile boolean due;
  private boolean closed;
  private boolean failing;

  private DelayedFsync(String name, TwoSlotFile file) {
    this.name = name;
    this.file = file;
  }

  /**
   * Starts syncing a file.
   *
   * @param name for the log
   * @param file of constant length; not closed here
   */
  public static DelayedFsync of(String name, TwoSlotFile file) {
    var force = new DelayedFsync(name, file);
    Thread.ofVirtual().name("mark-" + name).start(force::run);
    return force;
  }

  /** Call after each write to the file. */
  public void due() {
    // A caller that finds it set has written before it is reset, and so before the sync.
    if (due) {
      return;
    }
    synchronized (this) {
      due = true;
      notifyAll();
    }
  }

  private void run() {
    try {
      while (awaitDue()) {
        Thread.sleep(PAUSE_MS);
        due = false;
        sync();
      }
    } catch (InterruptedException | ClosedChannelException stopped) {
      // Closing syncs once more.
    }
  }

  /** After a failure, the next write makes the block dirty again and brings another attempt. */
  private void sync() throws ClosedChannelException {
    try {
      file.force(false);
      failing = false;
    } catch (ClosedChannelException stopped) {
      throw stopped;
    } catch (IOException failed) {
      if (!failing) {
        LOG.error("cannot sync the watermark {}: {}", name, Reason.of(failed));
      }
      failing = true;
    }
  }

  private synchronized boolean awaitDue() throws InterruptedException {
    while (!due && !closed) {
      wait();
    }
    return !closed;
  }

  /** Syncs the file for the last time. */
  @Override
  public void close() throws IOException {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
      notifyAll();
    }
    file.force(false);
  }
}
