package coffer.node.replication;

import coffer.store.event.Entry;
import coffer.worker.CrashCounts.Attempt;
import java.util.List;
import java.util.OptionalLong;

/**
 * The decision whether a lane has got past what it was resumed with. Its tasks run side by side, so
 * the end of any one proves nothing: the first entry must have left the outbox, and the scan must
 * have saved its place. Thread-safe.
 */
final class Resumption implements AutoCloseable {
  private final Attempt attempt;
  private boolean read;
  private OptionalLong first = OptionalLong.empty();
  private boolean scanned;

  Resumption(Attempt attempt) {
    this.attempt = attempt;
  }

  /** Takes the result of each read of the outbox. */
  synchronized void read(List<Entry> entries) {
    if (!read) {
      read = true;
      first = entries.stream().mapToLong(Entry::sequence).findFirst();
      review();
    }
  }

  /** Notes that entries have left the outbox. */
  synchronized void removed(List<Long> sequences) {
    if (first.isPresent() && sequences.contains(first.getAsLong())) {
      first = OptionalLong.empty();
      review();
    }
  }

  /** Notes that a scan has saved its place, or that none is due. */
  synchronized void scanned() {
    scanned = true;
    review();
  }

  /** As {@link Attempt#outlived}, for a lane whose first entry is slow, or whose site is away. */
  void outlived() {
    attempt.outlived();
  }

  private void review() {
    if (read && first.isEmpty() && scanned) {
      attempt.progressed();
    }
  }

  @Override
  public void close() {
    attempt.close();
  }
}
