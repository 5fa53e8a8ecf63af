package coffer.node.runtime.dispatch;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An executor of blocking tasks, one at a time and in order. It has a thread whenever it has work,
 * and none otherwise, so tasks that never return hold up no other executor and no shutdown. Its
 * callers limit the number of tasks.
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

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (unfinished.getAndIncrement() == 0) {
      THREADS.execute(this::work);
    }
  }

  private void work() {
    do {
      try {
        tasks.remove().run();
      } catch (RuntimeException | Error thrown) {
        var thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
      }
    } while (unfinished.decrementAndGet() > 0);
  }
}
