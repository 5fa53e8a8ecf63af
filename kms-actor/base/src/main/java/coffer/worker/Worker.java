package coffer.worker;

import coffer.stage.Backoff;
import coffer.stage.Reason;
import coffer.worker.WorkerStatus.State;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A background task that runs again and again: after the pause that its last run returned, after a
 * back-off if that run failed, or when it is woken. Runs never overlap, and no failure ends it.
 *
 * <p>It has a platform thread to itself, so that a drive that hangs holds up no other worker, and
 * none while it is idle. Thread-safe; only {@link #runNow} and {@link #awaitEnd} block.
 */
public final class Worker implements AutoCloseable {
  /** The pause of a worker that has nothing to do until it is woken. */
  public static final Duration IDLE = Duration.ofDays(36_500);

  /** The pause of a worker that has nothing more to do, and stops. */
  public static final Duration DONE = IDLE.plusDays(1);

  private static final ScopedValue<Worker> CURRENT = ScopedValue.newInstance();
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
  private static final int ERROR_CHARACTERS_MAX = 300;

  /** A URL may have a password before its host, and a token after it. */
  private static final Pattern URL = Pattern.compile("://(?:\\S*@)?([^\\s/?#]*)\\S*");

  private final String name;
  private final Callable<Duration> step;
  private final Consumer<Worker> ended;
  private volatile Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
  private volatile Level level = Level.WARN;
  private volatile Runnable atStop = () -> {};
  private volatile boolean stopped;

  // Guarded by this.
  private @Nullable Thread thread;
  private boolean running;
  private boolean scheduled;
  private long dueNanos;
  private long runsBegun;
  private long failedInRun;
  private long positionOfRun;
  private int errors;
  private @Nullable String position;
  private @Nullable Long lastRunAt;
  private @Nullable String lastError;
  private @Nullable Long lastErrorAt;

  Worker(String name, Callable<Duration> step, Consumer<Worker> ended) {
    this.name = name;
    this.step = step;
    this.ended = ended;
  }

  /** Sets the pauses after failed runs; otherwise they grow from a second to a minute. */
  public Worker retrying(Backoff pauses) {
    backoff = pauses;
    return this;
  }

  /** Sets a fixed pause after failed runs. */
  public Worker retrying(Duration pause) {
    return retrying(new Backoff(pause, pause));
  }

  /** Has failures logged only for debugging, since they are usual or are reported otherwise. */
  public Worker quietly() {
    level = Level.DEBUG;
    return this;
  }

  /** Sets what its thread does last, such as saving a position; an idle worker leaves it out. */
  public Worker atStop(Runnable last) {
    atStop = last;
    return this;
  }

  /**
   * Shows in the status how far the calling thread's worker has come, if there is one, until a run
   * ends without such a call.
   *
   * @param reached must not name an object
   */
  public static void recordPosition(String reached) {
    if (CURRENT.isBound()) {
      var worker = CURRENT.get();
      synchronized (worker) {
        worker.position = reached;
        worker.positionOfRun = worker.runsBegun;
      }
    }
  }

  /**
   * Counts the run of the calling thread's worker as failed, if there is one, though it goes on.
   */
  public static void recordFailure(Throwable failure) {
    if (CURRENT.isBound()) {
      var _ = CURRENT.get().isNews(failure);
    }
  }

  /** Runs a part of the calling worker's run, whose failure must not keep the others from it. */
  public static void survive(Workers.Task part) {
    try {
      part.run();
    } catch (Exception failure) {
      CURRENT.get().report(failure);
      if (failure instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Has it run now, or once more after the present run. */
  public void wake() {
    wakeIn(Duration.ZERO);
  }

  /** Has it run after the pause at the latest. */
  public synchronized Worker wakeIn(Duration pause) {
    long due = System.nanoTime() + pause.toNanos();
    if (!stopped && !pause.equals(IDLE) && (!scheduled || due - dueNanos < 0)) {
      if (thread == null) {
        var threadName = "coffer-" + name.replace(' ', '-');
        thread = Thread.ofPlatform().daemon().name(threadName).start(this::work);
      }
      scheduled = true;
      dueNanos = due;
      notifyAll();
    }
    return this;
  }

  /** Wakes it, and waits until that run has ended. */
  public synchronized void runNow(Duration longest) {
    long wanted = runsBegun + 1;
    long end = System.nanoTime() + longest.toNanos();
    wake();
    try {
      while (running ? runsBegun <= wanted : runsBegun < wanted && !stopped) {
        long left = end - System.nanoTime();
        if (left <= 0) {
          return;
        }
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }

  private void work() {
    while (awaitTurn()) {
      endRun(ScopedValue.where(CURRENT, this).call(this::attempt));
    }
    if (isLastThread()) {
      try {
        atStop.run();
      } finally {
        ended.accept(this);
      }
    }
  }

  /** Returns false if the thread ends. */
  private synchronized boolean awaitTurn() {
    while (!stopped && scheduled && dueNanos - System.nanoTime() > 0) {
      try {
        TimeUnit.NANOSECONDS.timedWait(this, dueNanos - System.nanoTime());
      } catch (InterruptedException interrupted) {
        // Only a stop ends the worker, and the loop looks for that.
      }
    }
    // An interrupt that is left over would close the files of what follows.
    var _ = Thread.interrupted();
    running = scheduled && !stopped;
    scheduled = false;
    if (running) {
      runsBegun++;
      lastRunAt = System.currentTimeMillis();
    } else if (!stopped) {
      thread = null;
    }
    return running;
  }

  /** Whether it ends for a stop, not for lack of work. */
  private synchronized boolean isLastThread() {
    return thread == Thread.currentThread();
  }

  /** Returns the pause before the next run. */
  private Duration attempt() {
    try {
      return step.call();
    } catch (Exception | Error failure) {
      report(failure);
      synchronized (this) {
        return backoff.pause(errors - 1);
      }
    }
  }

  private void report(Throwable failure) {
    boolean news = isNews(failure);
    if (failure instanceof Error) {
      LOG.error("{} failed and will be retried", name, failure);
    } else if (news && !stopped) {
      LOG.atLevel(level).log("{} failed and will be retried: {}", name, shown(failure));
    }
  }

  private synchronized void endRun(Duration pause) {
    running = false;
    errors = failedInRun == runsBegun ? errors : 0;
    position = positionOfRun == runsBegun ? position : null;
    if (pause.equals(DONE)) {
      stopped = true;
    }
    wakeIn(pause);
    notifyAll();
  }

  /** Records a failure; returns false if the last run has failed in the same way. */
  private synchronized boolean isNews(Throwable failure) {
    var reason = shown(failure);
    boolean news = errors == 0 || !reason.equals(lastError);
    errors += failedInRun == runsBegun ? 0 : 1;
    failedInRun = runsBegun;
    lastError = reason;
    lastErrorAt = System.currentTimeMillis();
    return news;
  }

  private static String shown(Throwable failure) {
    var line = URL.matcher(Reason.of(failure)).replaceAll("://$1").replaceAll("\\p{Cc}+", " ");
    return line.substring(0, Math.min(line.length(), ERROR_CHARACTERS_MAX));
  }

  synchronized WorkerStatus status() {
    long leftMs = TimeUnit.NANOSECONDS.toMillis(dueNanos - System.nanoTime());
    Long next = scheduled && !running ? System.currentTimeMillis() + leftMs : null;
    return new WorkerStatus(
        name, state(), lastRunAt, next, position, errors, lastError, lastErrorAt);
  }

  private State state() {
    if (stopped) {
      return State.STOPPING;
    } else if (running) {
      return State.RUNNING;
    } else if (!scheduled) {
      return State.IDLE;
    }
    return errors > 0 ? State.RETRYING : State.WAITING;
  }

  public boolean isStopped() {
    return stopped;
  }

  /** Lets the present run end, and begins no other: an interrupt would close the file it writes. */
  public synchronized void stop() {
    stopped = true;
    notifyAll();
    if (thread == null) {
      ended.accept(this);
    }
  }

  /** Stops it, and interrupts the present run. */
  @Override
  public synchronized void close() {
    stop();
    if (thread != null) {
      thread.interrupt();
    }
  }

  /**
   * Waits until it has stopped or is idle, and returns whether it has or is.
   *
   * @param longest {@link #IDLE} for no limit
   */
  public boolean awaitEnd(Duration longest) {
    Thread last;
    synchronized (this) {
      last = thread;
    }
    try {
      return last == null || (last != Thread.currentThread() && last.join(longest));
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
