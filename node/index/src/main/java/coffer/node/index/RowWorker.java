package coffer.node.index;

import coffer.node.index.database.IndexRows;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.Collection;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A worker that scans the rows of all groups in short steps, with pauses for requests. After a
 * failure it begins again, since damaged rows may be replaced meanwhile.
 */
final class RowWorker implements AutoCloseable {

  /** Ratio of pause to work. */
  private static final int REST = Integer.getInteger("coffer.index.binding.rest", 3);

  /** Limits the work that a crash undoes. */
  private static final int STEPS_PER_FLUSH = 1024;

  private static final long REST_MS_MIN = 1;
  private static final long NO_ROOM_MS = 10_000;
  private static final Duration AGAIN = Duration.ofMinutes(1);

  private final Collection<IndexRows> rows;
  private final Predicate<IndexRows> step;
  private final Runnable end;
  private final BooleanSupplier room;

  private final Worker worker;

  /**
   * Starts the worker.
   *
   * @param name of the worker
   * @param step returns false when no row of the group is left
   * @param end called when none is left in any group
   * @param room whether the disk has room for what the steps write
   */
  RowWorker(
      Workers workers,
      String name,
      Collection<IndexRows> rows,
      Predicate<IndexRows> step,
      Runnable end,
      BooleanSupplier room) {
    this.rows = rows;
    this.step = step;
    this.end = end;
    this.room = room;
    worker = workers.onDemand(name, this::run).retrying(AGAIN);
    repeat();
  }

  /** Goes over all groups once more, now that there is new work. Never blocks. */
  void repeat() {
    worker.wake();
  }

  private void run() throws InterruptedException {
    for (var group : rows) {
      scan(group);
    }
    end.run();
  }

  private void scan(IndexRows group) throws InterruptedException {
    long begun = System.nanoTime();
    long steps = 0;
    while (step.test(group)) {
      if (++steps % STEPS_PER_FLUSH == 0) {
        group.persist();
      }
      Worker.recordPosition("step " + steps);
      long worked = (System.nanoTime() - begun) / 1_000_000;
      Thread.sleep(room.getAsBoolean() ? Math.max(REST_MS_MIN, REST * worked) : NO_ROOM_MS);
      begun = System.nanoTime();
    }
    if (steps > 1) {
      group.persist();
    }
  }

  /** Stops the worker; rows done so far stay done. Blocks. */
  @Override
  public void close() {
    worker.close();
    worker.awaitEnd(Worker.IDLE);
  }
}
