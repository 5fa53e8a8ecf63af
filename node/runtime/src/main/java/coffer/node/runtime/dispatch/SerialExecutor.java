package coffer.node.runtime.dispatch;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * An executor of tasks, one at a time and in order. State that only its tasks touch needs no lock.
 * Its callers limit the number of tasks.
 */
public final class SerialExecutor implements Executor {
  private static final long IDLE_S = 20;

  /** Starts each task at once, on a thread that it may keep. Callers limit their number. */
  public static final Executor THREADS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_S,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().name("coffer-storage-", 0).daemon().factory());

  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicInteger unfinished = new AtomicInteger();
  private final Executor threads;
  private final Consumer<Throwable> failed;

  /**
   * For tasks that block. It has a thread whenever it has work, and none otherwise, so tasks that
   * never return hold up no other executor and no shutdown.
   */
  public SerialExecutor() {
    this(THREADS, SerialExecutor::uncaught);
  }

  private SerialExecutor(Executor threads, Consumer<Throwable> failed) {
    this.threads = threads;
    this.failed = failed;
  }

  /**
   * For tasks that never block. It has no thread: whoever adds a task while none is running runs
   * all of them until none is left.
   *
   * @param failed gets an exception that a task throws, before the next task runs
   */
  public static SerialExecutor direct(Consumer<Throwable> failed) {
    return new SerialExecutor(Runnable::run, failed);
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (unfinished.getAndIncrement() == 0) {
      threads.execute(this::work);
    }
  }

  private void work() {
    do {
      try {
        run(tasks.remove());
      } catch (RuntimeException | Error thrown) {
        uncaught(thrown);
      }
    } while (unfinished.decrementAndGet() > 0);
  }

  private void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException thrown) {
      failed.accept(thrown);
    }
  }

  private static void uncaught(Throwable thrown) {
    var thread = Thread.currentThread();
    thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
  }
}
