package coffer.simulation.scheduler;

import coffer.simulation.jvm.Patch;
import coffer.simulation.jvm.hook.Hooks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Runs all threads of all simulated processes on one real thread, in an order that a seed decides.
 * A thread runs until it blocks. When none can run, the time jumps to the next timer.
 */
public final class Scheduler {
  /** The wall-clock time at which each run begins. */
  public static final Instant EPOCH = Instant.parse("2025-01-01T00:00:00Z");

  private static final long TURN_NANOS = 2_000;
  private static final long DELAY_NANOS_MAX = Long.MAX_VALUE / 4;

  /** A thread that reads the clock more often in one turn is spinning until the time passes. */
  private static final int CLOCK_READS_MAX = 20_000;

  /** One turn in this many is put off for a while, as a busy kernel would. */
  private static final int TURNS_PER_HICCUP = 500;

  private static final long HICCUP_NANOS_MAX = 20_000_000;

  private static volatile @Nullable Scheduler current;

  private final SplittableRandom random;
  private final List<SimulatedThread> runnable = new ArrayList<>();
  private final PriorityQueue<Timer> timers = new PriorityQueue<>();
  private final Set<SimulatedProcess> processes = new LinkedHashSet<>();
  private @Nullable SimulatedThread running;
  private @Nullable Throwable failure;
  private boolean ended;
  private long nanos;
  private Duration suspended = Duration.ZERO;
  private long turns;
  private long timersCreated;
  private long trace;
  private int clockReads;

  private final class Timer extends FutureTask<Boolean> implements Comparable<Timer> {
    private final long dueNanos;
    private final long number = timersCreated++;
    private final @Nullable SimulatedProcess owner;

    Timer(long dueNanos, @Nullable SimulatedProcess owner, Runnable action) {
      super(action, true);
      this.dueNanos = dueNanos;
      this.owner = owner;
    }

    @Override
    protected void setException(Throwable thrown) {
      fail(thrown);
    }

    @Override
    public int compareTo(Timer other) {
      return dueNanos == other.dueNanos
          ? Long.compare(number, other.number)
          : Long.compare(dueNanos, other.dueNanos);
    }
  }

  public Scheduler(long seed) {
    random = new SplittableRandom(seed);
  }

  /** The scheduler of the run in progress. */
  public static Scheduler current() {
    return Objects.requireNonNull(current);
  }

  static Optional<Scheduler> latest() {
    return Optional.ofNullable(current);
  }

  /**
   * Runs until {@code main} ends or something fails, kills all processes, and returns the failure.
   */
  public Optional<Throwable> run(List<Patch> patches, SimulatedProcess.Task main) {
    current = this;
    VirtualThreads.resumeAtMonitors();
    Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> uncaught(thrown));
    Hooks.install(new HookReceiver(this, patches));
    try {
      newProcess("test")
          .spawn(
              () -> {
                main.run();
                ended = true;
              });
      while (!ended) {
        advance();
      }
      List.copyOf(processes).forEach(SimulatedProcess::kill);
      while (!runnable.isEmpty()) {
        runTurn(runnable.removeLast());
      }
    } finally {
      Hooks.uninstall();
      Thread.setDefaultUncaughtExceptionHandler(null);
    }
    return Optional.ofNullable(failure);
  }

  private static void uncaught(Throwable thrown) {
    LoggerFactory.getLogger(Scheduler.class).error("a thread has died", thrown);
  }

  private void advance() {
    if (!runnable.isEmpty()) {
      Collections.swap(runnable, random.nextInt(runnable.size()), runnable.size() - 1);
      var next = runnable.removeLast();
      if (random.nextInt(TURNS_PER_HICCUP) == 0) {
        after(random.nextLong(HICCUP_NANOS_MAX), () -> runnable.add(next));
      } else {
        runTurn(next);
      }
      if (runnable.isEmpty() || random.nextInt(8) == 0) {
        VirtualThreads.resumeAtMonitors();
      }
    } else if (timers.isEmpty()) {
      fail(new AssertionError("all threads wait for ever"));
    } else {
      nanos = Math.max(nanos, timers.element().dueNanos);
    }
    while (!timers.isEmpty() && timers.element().dueNanos <= nanos) {
      timers.remove().run();
    }
  }

  private void runTurn(SimulatedThread thread) {
    turns++;
    nanos += TURN_NANOS;
    clockReads = 0;
    record(thread.number());
    running = thread;
    thread.runTurn();
    running = null;
  }

  public SimulatedProcess newProcess(String name) {
    var process = new SimulatedProcess(this, name);
    processes.add(process);
    return process;
  }

  void forget(SimulatedProcess dead) {
    processes.remove(dead);
    timers.removeIf(timer -> timer.owner == dead || timer.isCancelled());
  }

  void submit(SimulatedThread thread) {
    runnable.add(thread);
  }

  @Nullable SimulatedThread running() {
    return running;
  }

  /** Runs an action later, outside any process. It must not block. */
  public void after(long delayNanos, Runnable action) {
    after(delayNanos, null, action);
  }

  Future<?> after(long delayNanos, @Nullable SimulatedProcess owner, Runnable action) {
    var timer = new Timer(nanos + Math.clamp(delayNanos, 0, DELAY_NANOS_MAX), owner, action);
    timers.add(timer);
    return timer;
  }

  /** Blocks the calling thread as a system call does, which no interrupt ends. */
  public void block(long durationNanos) {
    var done = new CompletableFuture<Boolean>();
    after(durationNanos, () -> done.complete(true));
    done.join();
  }

  /** Ends the run after this turn. Only the first failure counts. */
  public void fail(Throwable cause) {
    if (!ended) {
      failure = cause;
      ended = true;
    }
  }

  long readClock() {
    if (++clockReads > CLOCK_READS_MAX) {
      nanos += TURN_NANOS;
    }
    return nanos;
  }

  /** The time since the run began. */
  public long nanos() {
    return nanos;
  }

  /** Suspends all machines. Their wall clocks and uptimes advance, and their timers do not. */
  public void suspend(Duration duration) {
    suspended = suspended.plus(duration);
  }

  public Duration suspended() {
    return suspended;
  }

  public long turns() {
    return turns;
  }

  /** The source of all choices of the simulated world. */
  public RandomGenerator random() {
    return random;
  }

  /** Adds an event to the {@link #trace}. */
  public void record(long event) {
    trace = Long.rotateLeft(trace ^ event, 23) * 0x9e3779b97f4a7c15L + nanos;
  }

  /** A hash of which thread ran at what time, and of all recorded events. */
  public long trace() {
    return trace;
  }
}
