package coffer.bench.work;

import java.io.IOException;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/** A task that runs on several threads. */
public final class ParallelTask {
  /** A task with a number, from 0. */
  @FunctionalInterface
  public interface Task {
    void run(int number) throws IOException, InterruptedException;
  }

  private ParallelTask() {}

  /**
   * Runs all tasks and waits for them.
   *
   * @throws IOException the first failure, in the order of their numbers
   */
  public static void each(int count, Task task) throws IOException, InterruptedException {
    var tasks = new ArrayList<Callable<Boolean>>();
    for (int i = 0; i < count; i++) {
      int number = i;
      tasks.add(
          () -> {
            task.run(number);
            return true;
          });
    }
    try (var threads = Executors.newFixedThreadPool(count)) {
      for (var done : threads.invokeAll(tasks)) {
        done.get();
      }
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof IOException known) {
        throw known;
      }
      throw new IllegalStateException(failed.getCause());
    }
  }
}
