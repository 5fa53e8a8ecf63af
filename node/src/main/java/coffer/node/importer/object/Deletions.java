package coffer.node.importer.object;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Whether {@code --delete} may act in a bucket. A source answers for an object that it has lost as
 * for one that was deleted, so all are counted before the first is removed. For many threads.
 */
final class Deletions {
  /** Without {@code --max-delete}, so many versions may go, or a tenth if that is more. */
  private static final int FEW = 10;

  private static final int NAMED_MAX = 1000;

  private final OptionalLong limit;
  private final boolean isSearchComplete;
  private final AtomicLong imported = new AtomicLong();
  private final AtomicLong due = new AtomicLong();
  private final Queue<String> named = new ConcurrentLinkedQueue<>();
  private volatile boolean isInDoubt;

  /**
   * @param limit that of {@code --max-delete}
   */
  Deletions(OptionalLong limit, boolean isSearchComplete) {
    this.limit = limit;
    this.isSearchComplete = isSearchComplete;
  }

  /** Counts versions that the target had from this source before the run. */
  void countImported(long versions) {
    imported.addAndGet(versions);
  }

  /** Counts a version whose absence the source has confirmed. */
  void countDue(String subject) {
    if (due.incrementAndGet() <= NAMED_MAX) {
      named.add(subject);
    }
  }

  /** The first of those that are due. */
  List<String> named() {
    return named.stream().sorted().toList();
  }

  /** The source does not list a version, and has not shown that it was deleted. */
  void doubt() {
    isInDoubt = true;
  }

  boolean areDue() {
    return due.get() > 0;
  }

  /** Why nothing may be deleted. */
  Optional<String> obstacle() {
    var kept =
        "%s of %s imported versions are gone from the source, and none is deleted"
            .formatted(due, imported);
    if (!isSearchComplete) {
      return Optional.of(
          kept + ": the search for hidden keys was skipped, incomplete or found damage");
    }
    if (isInDoubt) {
      return Optional.of(kept + ": others that it does not list may still be there");
    }
    if (due.get() > limit.orElseGet(this::usualLimit)) {
      return Optional.of(kept + ": if it has not lost them, pass --max-delete " + due);
    }
    return Optional.empty();
  }

  /** It never lets a bucket of several versions be emptied. */
  private long usualLimit() {
    long all = imported.get();
    return Math.clamp(all - 1, 1, Math.max(FEW, all / 10));
  }

  /** Takes one of the counted deletions; false if the source has lost more since the count. */
  boolean take() {
    return due.getAndDecrement() > 0;
  }
}
