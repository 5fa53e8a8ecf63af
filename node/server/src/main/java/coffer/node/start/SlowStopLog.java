package coffer.node.start;

import java.time.Duration;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports which part a slow stop waits for, and where in the code. A part that never stops could
 * not report that itself, and the node's workers may have ended by then.
 */
final class SlowStopLog implements AutoCloseable {
  private static final int FRAMES_MAX = 6;

  private final Thread stopping = Thread.currentThread();
  private final Thread watch;
  private volatile @Nullable Step step;

  private record Step(String part, long begunNanos) {}

  /**
   * Watches the calling thread until it is closed.
   *
   * @param interval how long a part may take without a report, and the time between reports
   */
  SlowStopLog(Duration interval, Consumer<String> log) {
    watch = Thread.ofPlatform().name("coffer-stop-log").daemon().start(() -> watch(interval, log));
  }

  /** Says that the thread now stops this part. */
  void begin(String part) {
    step = new Step(part, System.nanoTime());
  }

  private void watch(Duration interval, Consumer<String> log) {
    try {
      while (true) {
        Thread.sleep(interval);
        var current = step;
        if (current != null) {
          var waited = Duration.ofNanos(System.nanoTime() - current.begunNanos());
          if (waited.compareTo(interval) >= 0) {
            log.accept(
                "the stop has waited %d s for %s, at %s"
                    .formatted(waited.toSeconds(), current.part(), position()));
          }
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** The innermost of Coffer's own calls, which a bug report needs. */
  private String position() {
    return Arrays.stream(stopping.getStackTrace())
        .filter(frame -> frame.getClassName().startsWith("coffer."))
        .limit(FRAMES_MAX)
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
        .collect(Collectors.joining(" < "));
  }

  @Override
  public void close() {
    watch.interrupt();
  }
}
