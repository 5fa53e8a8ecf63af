package coffer.node.start;

import coffer.stage.Reason;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts that a node has started, which it stops in reverse order. A part is added as soon as it
 * runs, so that a start that fails halfway stops exactly what it has started. Safe for use by
 * several threads.
 */
final class StopOrder {
  private static final Logger LOG = LoggerFactory.getLogger(StopOrder.class);
  private static final Duration SLOW_STOP = Duration.ofSeconds(5);

  @GuardedBy("this")
  private final Deque<Entry> started = new ArrayDeque<>();

  private final AbandonedParts abandoned = new AbandonedParts();
  private volatile boolean driveHasFailed;

  /**
   * @param name for the log of a slow stop
   * @param holdsDrives whether the next start needs what the part holds
   */
  private record Entry(String name, AutoCloseable part, boolean holdsDrives) {}

  /** Adds a part, or a step of the stop, and returns it. */
  @CanIgnoreReturnValue
  synchronized <T extends AutoCloseable> T add(String name, T part) {
    started.push(new Entry(name, part, false));
    return part;
  }

  /** Adds a step of the stop. */
  void addStep(String name, AutoCloseable step) {
    add(name, step);
  }

  /** Adds a part that locks drives, and so gets more time to stop after a drive has failed. */
  @CanIgnoreReturnValue
  synchronized <T extends AutoCloseable> T addHolderOfDrives(String name, T part) {
    started.push(new Entry(name, part, true));
    return part;
  }

  /** Adds a step that is put off until all later parts have stopped, even those that hang. */
  void addStepAfterAll(String name, Runnable step) {
    addStep(name, () -> abandoned.afterAll(step));
  }

  /**
   * Lets the stop go on without parts that wait for the failed drive.
   *
   * @param hung whether the drive is known to hang
   */
  void expectFailedDrive(boolean hung) {
    if (hung) {
      abandoned.expectHangs();
    }
    driveHasFailed = true;
  }

  /** Stops all parts. One that fails is logged, and keeps no other from stopping. Blocks. */
  synchronized void stopAll() {
    try (var slowStop = new SlowStopLog(SLOW_STOP, LOG::info)) {
      while (!started.isEmpty()) {
        var next = started.pop();
        slowStop.begin(next.name());
        if (!driveHasFailed) {
          stop(next);
        } else if (!abandoned.stop(() -> stop(next), next.holdsDrives())) {
          LOG.warn("{} does not stop; going on without it", next.name());
        }
      }
    }
  }

  private static void stop(Entry entry) {
    try {
      entry.part().close();
    } catch (Exception failed) {
      LOG.warn("{} did not stop cleanly: {}", entry.name(), Reason.of(failed));
    }
  }
}
