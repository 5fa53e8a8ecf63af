package coffer.worker;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Worker}s of one node, or a {@link #group} of them. Whoever adds a worker stops it, so
 * that the order in which a node's parts stop is also that of their workers. Thread-safe.
 */
public final class Workers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Workers.class);
  private static final Duration FIRST_PAUSE_MAX = Duration.ofMinutes(1);
  private static final Duration STOP_MAX = Duration.ofSeconds(2);

  /** The node's workers that have not ended, each with its group. */
  private final Map<Worker, Workers> listed;

  /** One run of a periodic worker. */
  public interface Task {
    void run() throws Exception;
  }

  public Workers() {
    this(new ConcurrentHashMap<>());
  }

  private Workers(Map<Worker, Workers> listed) {
    this.listed = listed;
  }

  /** Returns an empty group, whose workers are listed with these and stop together. */
  public Workers group() {
    return new Workers(listed);
  }

  /**
   * Adds a worker that is idle until it is woken.
   *
   * @param step does one run, and returns the pause before the next, {@link Worker#IDLE} or {@link
   *     Worker#DONE}
   */
  public Worker add(String name, Callable<Duration> step) {
    var worker = new Worker(name, step, listed::remove);
    listed.put(worker, this);
    return worker;
  }

  /** Starts a worker with a fixed pause, also after a failure, and a {@link #firstPause}. */
  public Worker every(Duration interval, String name, Task task) {
    return add(name, () -> then(task, interval)).retrying(interval).wakeIn(firstPause(interval));
  }

  /** Adds a worker that runs whenever it is woken, and again until a run succeeds. */
  public Worker onDemand(String name, Task task) {
    return add(name, () -> then(task, Worker.IDLE));
  }

  /** As {@link #onDemand}, for a worker that stops after its first success. */
  public Worker once(String name, Task task) {
    return add(name, () -> then(task, Worker.DONE));
  }

  private static Duration then(Task task, Duration pause) throws Exception {
    task.run();
    return pause;
  }

  /** The pause before a first run: short, since the node may never run for a whole interval. */
  public static Duration firstPause(Duration interval) {
    return Collections.min(List.of(interval, FIRST_PAUSE_MAX));
  }

  /** All workers of the node, by name. Never blocks. */
  public List<WorkerStatus> status() {
    return listed.keySet().stream()
        .map(Worker::status)
        .sorted(Comparator.comparing(WorkerStatus::name, String.CASE_INSENSITIVE_ORDER))
        .toList();
  }

  /** Runs the node's workers of a name, as {@link Worker#runNow} does. Blocks. */
  public void runNow(String name, Duration longest) {
    listed.keySet().stream()
        .filter(worker -> worker.status().name().equals(name))
        .forEach(worker -> worker.runNow(longest));
  }

  private List<Worker> own() {
    return listed.keySet().stream().filter(worker -> listed.get(worker) == this).toList();
  }

  /** Stops the workers of this group and interrupts their runs. Never blocks. */
  public void interrupt() {
    own().forEach(Worker::close);
  }

  /** As {@link #interrupt}, and waits two seconds at most for the runs to end. */
  @Override
  public void close() {
    interrupt();
    long end = System.nanoTime() + STOP_MAX.toNanos();
    for (var worker : own()) {
      if (!worker.awaitEnd(Duration.ofNanos(end - System.nanoTime()))) {
        LOG.warn("{} did not stop in time", worker.status().name());
      }
    }
  }
}
