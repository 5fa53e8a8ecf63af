package coffer.node.runtime.dispatch;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.pekko.dispatch.MonitorableThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * The base of thread pools whose idle threads park, and are woken one at a time, always the same
 * ones first. It is lock-free: with the blocking queues of {@code java.util.concurrent}, threads
 * would also wake each other for the lock.
 *
 * <p>The queue needs no limit, since each actor is in it at most once, however many messages it
 * has.
 */
abstract class ParkingExecutor extends AbstractExecutorService {
  private final Queue<Runnable> shared = new ConcurrentLinkedQueue<>();
  private final IdleThreads idle;
  private final AtomicBoolean waking = new AtomicBoolean();
  private final CountDownLatch alive;
  private volatile boolean shutdown;

  /**
   * @param threads number of threads that call {@link #work}
   */
  ParkingExecutor(int threads) {
    idle = new IdleThreads(threads);
    alive = new CountDownLatch(threads);
  }

  /** Adds a suffix to the names of a factory's threads. */
  static ThreadFactory named(ThreadFactory factory, String suffix) {
    return factory instanceof MonitorableThreadFactory named
        ? named.withName(named.name() + "-" + suffix)
        : factory;
  }

  /** All threads that call {@link #work}. */
  abstract List<Thread> threads();

  /** Whether there is no work for an idle thread. */
  boolean nothingWaits() {
    return shared.isEmpty();
  }

  /** The loop of a thread, until shutdown; {@code take} returns the next task, or null. */
  final void work(Supplier<@Nullable Runnable> take) {
    var thread = Thread.currentThread();
    int number = idle.join(thread);
    boolean rested = false;
    while (true) {
      // Read first, so that the last look finds every task that was submitted before the shutdown.
      boolean stopping = shutdown;
      var task = take.get();
      if (rested && !shared.isEmpty()) {
        // This thread may have been woken for the remaining tasks.
        wakeOne();
      }
      rested = task == null;
      if (task != null) {
        run(task, thread);
      } else if (stopping) {
        break;
      } else {
        rest(number);
      }
    }
    alive.countDown();
  }

  private static void run(Runnable task, Thread thread) {
    try {
      task.run();
    } catch (Throwable thrown) {
      thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
    }
    // The interrupt was meant for that task; with it, neither park nor a selector would wait.
    Thread.interrupted();
  }

  /** Parks until there may be work. */
  private void rest(int number) {
    idle.add(number);
    // A thread that submitted a task just before did not see this thread as idle.
    if (nothingWaits() && !shutdown) {
      LockSupport.park(this);
    }
    if (!idle.remove(number)) {
      waking.set(false);
    }
  }

  /** Submits a task for any thread. */
  final void share(Runnable task) {
    shared.add(task);
    wakeOne();
  }

  /** Takes the oldest {@link #share}d task; null for none. */
  final @Nullable Runnable takeShared() {
    return shared.poll();
  }

  /**
   * Wakes a thread, unless one was woken that has not started yet: that one will look at the
   * queues, and wake the next if there is more. No thread is idle without having checked the
   * queues, see {@link #rest}.
   */
  final void wakeOne() {
    while (waking.compareAndSet(false, true)) {
      var thread = idle.take();
      if (thread != null) {
        LockSupport.unpark(thread);
        return;
      }
      waking.set(false);
      // A thread that submitted a task meanwhile has left the waking to this one.
      if (idle.isEmpty() || nothingWaits()) {
        return;
      }
    }
  }

  final void requireRunning() {
    if (shutdown) {
      throw new RejectedExecutionException("the executor is shutting down");
    }
  }

  @Override
  public void shutdown() {
    shutdown = true;
    threads().forEach(LockSupport::unpark);
  }

  /** As {@link #shutdown}: tasks are not interrupted, and waiting ones are run. */
  @Override
  public List<Runnable> shutdownNow() {
    shutdown();
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return shutdown;
  }

  @Override
  public boolean isTerminated() {
    return alive.getCount() == 0;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return alive.await(timeout, unit);
  }
}
