package coffer.node.index.database;

import coffer.node.runtime.rocksdb.RowFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * The state of damage of a group's rows. Damaged rows that another replica can replace are not used
 * meanwhile; without another replica they serve as far as they are readable. Safe for use by
 * several threads.
 */
public final class RowHealth {
  private final AtomicLong damages = new AtomicLong();
  private final AtomicLong replacements = new AtomicLong();
  private final Set<Path> damagedFiles = ConcurrentHashMap.newKeySet();
  private Predicate<Throwable> repair = failure -> false;
  private boolean damaged;
  private boolean stopping;
  private volatile boolean frozen;
  private volatile Runnable restart = () -> {};

  /**
   * Sets the repair.
   *
   * @param repair starts it and returns whether there is another replica; must not block
   */
  synchronized void onDamage(Predicate<Throwable> repair) {
    this.repair = repair;
  }

  /**
   * Sets what follows a replacement that failed half way, and left no rows open.
   *
   * @param restart of the node; must not block
   */
  public void onLeftClosed(Runnable restart) {
    this.restart = restart;
  }

  void leftClosed() {
    restart.run();
  }

  /**
   * Records a failure.
   *
   * @return whether it is damage that will be repaired
   */
  public synchronized boolean found(Throwable failure) {
    if (!RowDamage.in(failure)) {
      return false;
    }
    damages.incrementAndGet();
    if (!damaged && !stopping && repair.test(failure)) {
      damaged = true;
    }
    return damaged;
  }

  /** As {@link #found}; the file counts as damaged until it is found intact, or is replaced. */
  void foundIn(Path file, Throwable failure) {
    if (RowDamage.in(failure)) {
      damagedFiles.add(file);
      found(failure);
    }
  }

  void foundIntact(Path file) {
    damagedFiles.remove(file);
  }

  /** Forgets the tables and blob files that the database no longer uses. */
  void retainFiles(List<Path> live) {
    damagedFiles.removeIf(file -> RowFiles.holdsRows(file) && !live.contains(file));
  }

  boolean hasDamagedFile() {
    return !damagedFiles.isEmpty();
  }

  /** Whether the rows are damaged and about to be replaced. */
  public synchronized boolean damaged() {
    return damaged;
  }

  /**
   * Lets damaged rows take no more entries until they are replaced, so that the replacement can
   * overtake them. An entry that is being written still is.
   */
  public synchronized void freeze() {
    frozen = damaged;
  }

  boolean frozen() {
    return frozen;
  }

  synchronized void whole() {
    frozen = false;
    damagedFiles.clear();
    if (damaged) {
      damaged = false;
      replacements.incrementAndGet();
      notifyAll();
    }
  }

  /** Number of times that damage was found. */
  public long damages() {
    return damages.get();
  }

  /** Number of times that damaged rows were replaced. */
  public long replacements() {
    return replacements.get();
  }

  /**
   * Waits until damaged rows were replaced.
   *
   * @throws IllegalStateException when the node stops before that
   */
  synchronized void awaitWhole() {
    try {
      while (damaged && !stopping) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(
          "interrupted while waiting for the replacement of damaged rows", e);
    }
    if (damaged) {
      throw new IllegalStateException("the node is stopping with damaged rows");
    }
  }

  /** Ends all waiting. */
  synchronized void stop() {
    stopping = true;
    notifyAll();
  }
}
