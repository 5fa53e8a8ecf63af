package coffer.node.runtime.dispatch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.jspecify.annotations.Nullable;

/**
 * The thread pool for requests, designed for few thread switches (decision 17). Tasks submitted by
 * a task run next on the same thread, and an idle worker runs the NIO selector. Thus a single
 * thread reads a small request, handles it and writes the response.
 *
 * <p>Tasks must be short, as on every dispatcher. If one is not, the tasks that it submitted wait
 * until {@link StalledTaskWatcher} moves them to another thread.
 */
final class RequestThreads extends ParkingExecutor {
  /** Number of tasks that a thread runs before it polls the sockets, even if there are more. */
  private static final int STREAK = 16;

  /**
   * Least number of threads. With two, requests wait for long tasks: GETs reached 0.93 times the
   * throughput.
   */
  private static final int FEWEST = 4;

  /** Additional threads, since one runs the selector most of the time. */
  private static final int MORE = 1;

  /**
   * Number of submitted tasks that a thread keeps for itself: a request that was read submits the
   * read of the next one, and its own handling.
   */
  private static final int AHEAD = 2;

  /** Tasks that wait for one to two times this long behind another are moved to another thread. */
  private static final Duration PATIENCE = Duration.ofMillis(1);

  private static final Map<Object, RequestThreads> OF_SYSTEMS = new ConcurrentHashMap<>();

  private final Queue<Runnable> turns = new ConcurrentLinkedQueue<>();

  /** Number of selector turns taken. */
  private final AtomicInteger turnsTaken = new AtomicInteger();

  @SuppressWarnings("ThreadLocalUsage") // each pool has its own
  private final ThreadLocal<@Nullable Worker> current = new ThreadLocal<>();

  private final List<Worker> workers = new ArrayList<>();
  private final StalledTaskWatcher leftBehind;

  RequestThreads(int threads, Duration patience, ThreadFactory factory) {
    super(threads);
    for (int number = 0; number < threads; number++) {
      workers.add(new Worker(factory));
    }
    leftBehind = new StalledTaskWatcher(threads * AHEAD, patience, new Waiting(), this::giveAway);
    workers.forEach(worker -> worker.thread.start());
    leftBehind.start();
  }

  /** The threads of an actor system, shared by its dispatchers. */
  static RequestThreads of(DispatcherPrerequisites system, ThreadFactory factory) {
    return OF_SYSTEMS.computeIfAbsent(
        system.mailboxes(),
        mailboxes ->
            new RequestThreads(
                Math.max(FEWEST, Runtime.getRuntime().availableProcessors()) + MORE,
                PATIENCE,
                named(factory, "requests")));
  }

  @Override
  public void execute(Runnable task) {
    requireRunning();
    var self = current.get();
    if (self != null && self.keep(task)) {
      leftBehind.watch();
    } else {
      share(task);
    }
  }

  /** Submits a turn of the selector, which may block, for an idle thread. */
  void executeTurn(Runnable turn) {
    turns.add(turn);
    if (current.get() == null) {
      wakeOne();
    }
    // The woken thread may start with another task.
    leftBehind.watch();
  }

  @Override
  List<Thread> threads() {
    return workers.stream().map(worker -> worker.thread).toList();
  }

  @Override
  boolean nothingWaits() {
    return super.nothingWaits() && turns.isEmpty();
  }

  /**
   * The tasks that wait behind a thread's current one, and, as the last place, the selector's turn.
   */
  private final class Waiting implements StalledTaskWatcher.Places {
    @Override
    public @Nullable Runnable in(int place) {
      return place < workers.size() * AHEAD
          ? workers.get(place / AHEAD).kept.get(place % AHEAD)
          : turns.peek();
    }

    @Override
    public int filled(int place) {
      return place < workers.size() * AHEAD
          ? workers.get(place / AHEAD).filled.get(place % AHEAD)
          : turnsTaken.get();
    }
  }

  private @Nullable Runnable takeTurn() {
    var turn = turns.poll();
    if (turn != null) {
      turnsTaken.incrementAndGet();
    }
    return turn;
  }

  /** Excludes {@link #shutdown}, since all threads could end while the task is in neither queue. */
  private synchronized void giveAway(int place, Runnable task) {
    if (place == workers.size() * AHEAD) {
      wakeOne();
    } else if (!isShutdown()
        && workers.get(place / AHEAD).kept.compareAndSet(place % AHEAD, task, null)) {
      share(task);
    }
  }

  @Override
  public void shutdown() {
    synchronized (this) {
      super.shutdown();
    }
    OF_SYSTEMS.values().remove(this);
    leftBehind.close();
  }

  private final class Worker implements Runnable {
    private final Thread thread;
    private final AtomicReferenceArray<@Nullable Runnable> kept = new AtomicReferenceArray<>(AHEAD);

    /** Number of tasks put in each place so far. */
    private final AtomicIntegerArray filled = new AtomicIntegerArray(AHEAD);

    /** The place of the oldest kept task. */
    private int oldest;

    /** Number of tasks since this thread polled the sockets or the shared queue. */
    private int streak;

    private Worker(ThreadFactory factory) {
      thread = factory.newThread(this);
    }

    @Override
    public void run() {
      current.set(this);
      work(this::take);
    }

    private @Nullable Runnable take() {
      if (streak >= STREAK) {
        streak = 0;
        var turn = takeTurn();
        if (turn != null) {
          shareNext();
          return turn;
        }
        var other = takeShared();
        if (other != null) {
          return other;
        }
      }
      streak++;
      var own = takeKept();
      if (own != null) {
        return own;
      }
      var task = takeShared();
      if (task == null) {
        streak = 0;
        task = takeTurn();
      }
      return task;
    }

    /** Other threads only remove tasks, so a free place stays free. */
    private boolean keep(Runnable task) {
      for (int ahead = 0; ahead < AHEAD; ahead++) {
        int place = (oldest + ahead) % AHEAD;
        if (kept.get(place) == null) {
          filled.lazySet(place, filled.get(place) + 1);
          kept.set(place, task);
          return true;
        }
      }
      return false;
    }

    private @Nullable Runnable takeKept() {
      for (int ahead = 0; ahead < AHEAD; ahead++) {
        var task = kept.getAndSet(oldest, null);
        oldest = (oldest + 1) % AHEAD;
        if (task != null) {
          return task;
        }
      }
      return null;
    }

    /** Hands the kept tasks to other threads, since a selector turn may block. */
    private void shareNext() {
      boolean alone = true;
      for (var own = takeKept(); own != null; own = takeKept()) {
        share(own);
        alone = false;
      }
      if (alone && !RequestThreads.super.nothingWaits()) {
        wakeOne();
      }
    }
  }
}
