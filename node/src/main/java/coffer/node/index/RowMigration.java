package coffer.node.index;

import coffer.node.index.database.IndexRows;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A background thread that does once what rows of an older release need, in short steps that leave
 * the rows to requests. After a failure it begins again, since damaged rows may be replaced
 * meanwhile.
 */
final class RowMigration implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RowMigration.class);

  /** Ratio of pause to work. */
  private static final int REST = Integer.getInteger("coffer.index.binding.rest", 3);

  /** Limits the work that a crash undoes. */
  private static final int STEPS_PER_FLUSH = 1024;

  private static final long REST_MS_MIN = 1;
  private static final long NO_ROOM_MS = 10_000;
  private static final long AGAIN_MS = 60_000;

  private final String purpose;
  private final Collection<IndexRows> rows;
  private final Predicate<IndexRows> step;
  private final Runnable end;
  private final BooleanSupplier room;

  /** The thread, while there is work. */
  private Optional<Thread> thread = Optional.empty();

  private boolean wanted;
  private boolean closed;

  /**
   * Starts the thread.
   *
   * @param purpose for a message, for example {@code count the objects of buckets}
   * @param step returns false when no row of the group is left
   * @param end called when none is left in any group
   * @param room whether the disk has room for what the steps write
   */
  RowMigration(
      String purpose,
      Collection<IndexRows> rows,
      Predicate<IndexRows> step,
      Runnable end,
      BooleanSupplier room) {
    this.purpose = purpose;
    this.rows = rows;
    this.step = step;
    this.end = end;
    this.room = room;
    repeat();
  }

  /** Goes over all groups once more, now that there is new work. Never blocks. */
  synchronized void repeat() {
    wanted = true;
    notifyAll();
    if (thread.isEmpty() && !closed) {
      thread =
          Optional.of(Thread.ofPlatform().daemon().name("coffer-index-migration").start(this::run));
    }
  }

  /** Waits for the next attempt; false if none is needed, and the thread ends. */
  private synchronized boolean awaitTurn(boolean done) throws InterruptedException {
    long deadline = System.nanoTime() + AGAIN_MS * 1_000_000;
    while (!done && !wanted && System.nanoTime() < deadline) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    if (done && !wanted) {
      thread = Optional.empty();
      return false;
    }
    wanted = false;
    return true;
  }

  private void run() {
    try {
      boolean done = false;
      while (awaitTurn(done)) {
        done = triedAll();
      }
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean triedAll() throws InterruptedException {
    try {
      for (var group : rows) {
        migrate(group);
      }
      end.run();
      return true;
    } catch (RuntimeException failed) {
      LOG.error("cannot {} yet, retrying", purpose, failed);
      return false;
    }
  }

  private void migrate(IndexRows group) throws InterruptedException {
    long begun = System.nanoTime();
    long steps = 0;
    while (step.test(group)) {
      if (++steps % STEPS_PER_FLUSH == 0) {
        group.persist();
      }
      long worked = (System.nanoTime() - begun) / 1_000_000;
      Thread.sleep(room.getAsBoolean() ? Math.max(REST_MS_MIN, REST * worked) : NO_ROOM_MS);
      begun = System.nanoTime();
    }
    if (steps > 1) {
      group.persist();
    }
  }

  /** Stops the thread; rows done so far stay done. Blocks. */
  @Override
  public void close() {
    Optional<Thread> running;
    synchronized (this) {
      closed = true;
      running = thread;
    }
    try {
      if (running.isPresent()) {
        running.get().interrupt();
        running.get().join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
