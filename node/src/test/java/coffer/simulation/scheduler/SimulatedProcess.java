package coffer.simulation.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A group of threads that pause and die together, with static fields and a wall clock of its own.
 */
public final class SimulatedProcess {
  private final Scheduler scheduler;
  private final String name;
  private final Map<Long, SimulatedThread> threads = new LinkedHashMap<>();
  private final List<SimulatedThread> suspended = new ArrayList<>();
  private final Map<Class<?>, Object> parts = new HashMap<>();
  private final List<Task> cleanups = new ArrayList<>();
  final Map<String, Object> statics = new HashMap<>();
  final Map<String, Object> replacedStatics = new HashMap<>();
  private long threadsCreated;
  private int pauses;
  private boolean alive = true;
  private Duration clockOffset = Duration.ZERO;

  /** Code of the simulation itself. An exception fails the run. */
  public interface Task {
    void run() throws Exception;
  }

  SimulatedProcess(Scheduler scheduler, String name) {
    this.scheduler = scheduler;
    this.name = name;
  }

  /** The process of the calling thread. */
  public static SimulatedProcess current() {
    return Objects.requireNonNull(Scheduler.current().running(), "not in a process").process();
  }

  /** Starts a thread. */
  public void spawn(Task task) {
    newThread("simulation", () -> runOrFail(task)).virtual().start();
  }

  /** Starts a thread later, unless the process has died by then. */
  public void spawnAfter(long delayNanos, Task task) {
    scheduler.after(delayNanos, this, () -> spawn(task));
  }

  private void runOrFail(Task task) {
    try {
      task.run();
    } catch (Exception | Error failure) {
      scheduler.fail(failure);
    }
  }

  SimulatedThread newThread(@Nullable String threadName, Runnable task) {
    var thread = new SimulatedThread(this, threadsCreated++, threadName, task);
    threads.put(thread.number(), thread);
    return thread;
  }

  void ended(SimulatedThread thread) {
    threads.remove(thread.number());
  }

  /** Stops all threads, as SIGSTOP does, until each pause has its {@link #resume}. */
  public void pause() {
    pauses++;
  }

  public boolean isPaused() {
    return pauses > 0;
  }

  public void resume() {
    pauses--;
    suspended.forEach(scheduler::submit);
    suspended.clear();
  }

  /** Keeps the thread for later if the process is paused, and returns whether it did. */
  boolean suspends(SimulatedThread thread) {
    return pauses > 0 && suspended.add(thread);
  }

  /** Ends the process as SIGKILL does: no thread runs again, not even a {@code finally} block. */
  public void kill() {
    if (alive) {
      alive = false;
      scheduler.forget(this);
      cleanups.forEach(this::runOrFail);
      threads.values().forEach(SimulatedThread::abandon);
      Stream.of(threads, parts, statics).forEach(Map::clear);
      cleanups.clear();
      suspended.clear();
    }
  }

  /** Registers what the kernel would do when the process dies. It must not block. */
  public void onDeath(Task cleanup) {
    cleanups.add(cleanup);
  }

  public boolean isAlive() {
    return alive;
  }

  /** Keeps an object with the process, in place of an earlier one of that type. */
  public <T> void put(Class<T> type, T part) {
    parts.put(type, part);
  }

  public <T> Optional<T> find(Class<T> type) {
    return Optional.ofNullable(type.cast(parts.get(type)));
  }

  public <T> T get(Class<T> type) {
    return find(type).orElseThrow();
  }

  /** Gives one of the {@code ProcessStatics} a value, whatever its class initializes it to. */
  public void replaceStatic(String field, Object value) {
    replacedStatics.put(field, value);
    statics.put(field, value);
  }

  public void shiftClock(Duration by) {
    clockOffset = clockOffset.plus(by);
  }

  Instant wallClock() {
    return Scheduler.EPOCH
        .plusNanos(scheduler.readClock())
        .plus(scheduler.suspended())
        .plus(clockOffset);
  }

  @Override
  public String toString() {
    return name;
  }
}
