package coffer.node.storage.disk;

import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.journal.Journal;
import java.util.concurrent.TimeUnit;

/** The back-pressure on writers while too many full journal files wait to be moved to tables. */
final class JournalBackpressure {
  private static final int FULL_FILES_MAX = 4;
  private static final long WAIT_MAX_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Journal journal;

  JournalBackpressure(Journal journal) {
    this.journal = journal;
  }

  /**
   * Blocks until writes may continue.
   *
   * @throws ChunkStoreException {@link Kind#BUSY} after ten seconds, {@link Kind#CLOSED} when
   *     interrupted
   */
  void await() {
    if (isOpen()) {
      return;
    }
    var since = System.nanoTime();
    synchronized (this) {
      while (!isOpen()) {
        var left = WAIT_MAX_NANOS - (System.nanoTime() - since);
        if (left <= 0) {
          throw new ChunkStoreException(
              Kind.BUSY, "too many journal files wait to be moved to tables");
        }
        try {
          TimeUnit.NANOSECONDS.timedWait(this, left);
        } catch (InterruptedException stopping) {
          Thread.currentThread().interrupt();
          throw new ChunkStoreException(Kind.CLOSED, "interrupted");
        }
      }
    }
  }

  private boolean isOpen() {
    return journal.full().size() <= FULL_FILES_MAX;
  }

  /** Called after a file was moved. */
  synchronized void released() {
    notifyAll();
  }
}
