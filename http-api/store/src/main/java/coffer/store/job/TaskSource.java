package coffer.store.job;

import java.util.List;
import java.util.Optional;

/**
 * The tasks of a manifest, page by page. A job reads them once and stores them before it runs any.
 * For one thread; blocks. Fails with {@link JobException} if the manifest is unusable.
 */
public interface TaskSource extends AutoCloseable {
  /** The most tasks in a page. */
  int PAGE_TASKS_MAX = 1000;

  /**
   * Some tasks, or none.
   *
   * @param emptyRows the rows of a file that were passed over
   * @param next the position, of at most 8 KiB, at which another source of the same manifest goes
   *     on after these tasks, also on another node; empty after the last page
   */
  record Page(List<Task> tasks, int emptyRows, Optional<String> next) {
    public Page {
      tasks = List.copyOf(tasks);
    }

    /** The same rows, followed by a position. */
    public Page before(Optional<String> position) {
      return new Page(tasks, emptyRows, position);
    }
  }

  /** Reads the next page, with a bounded amount of work. Not called after the last one. */
  Page next();

  @Override
  void close();
}
