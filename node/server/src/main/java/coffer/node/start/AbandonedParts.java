package coffer.node.start;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The parts of a node that do not stop, because they wait for a drive that has failed. The node
 * starts again from another drive without them.
 */
final class AbandonedParts {
  private static final Duration PATIENCE = Duration.ofSeconds(12);

  /** A drive that hangs holds up half a dozen parts, and no client is served until the last. */
  private static final Duration PATIENCE_WHILE_HUNG = Duration.ofMillis(500);

  private final List<Thread> stopping = new CopyOnWriteArrayList<>();
  private volatile boolean hung;

  /** Says that the drive hangs, which otherwise the first part shows that does not stop. */
  void expectHangs() {
    hung = true;
  }

  /**
   * Stops a part; returns false if that goes on in the background.
   *
   * @param needed whether the next start needs what the part holds
   */
  boolean stop(Runnable part, boolean needed) {
    var thread = Thread.ofPlatform().name("coffer-abandoned").daemon().start(part);
    try {
      if (thread.join(hung && !needed ? PATIENCE_WHILE_HUNG : PATIENCE)) {
        return true;
      }
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
    hung = true;
    stopping.add(thread);
    return false;
  }

  /** Runs a task once all parts so far have stopped: at once, unless one hangs. */
  void afterAll(Runnable task) {
    var waited = List.copyOf(stopping);
    if (waited.isEmpty()) {
      task.run();
      return;
    }
    Thread.ofVirtual()
        .start(
            () -> {
              try {
                for (var thread : waited) {
                  thread.join();
                }
                task.run();
              } catch (InterruptedException never) {
                Thread.currentThread().interrupt();
              }
            });
  }
}
