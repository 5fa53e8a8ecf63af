package coffer.node.storage.coded;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tasks that run one after the other, without a lock and without a thread of their own: whoever
 * adds one while none is running runs all until none is left.
 */
final class Turns {
  private static final Logger LOG = LoggerFactory.getLogger(Turns.class);

  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicInteger waiting = new AtomicInteger();
  private final Consumer<Throwable> failed;

  /**
   * @param failed gets what a task throws, in its turn
   */
  Turns(Consumer<Throwable> failed) {
    this.failed = failed;
  }

  void run(Runnable task) {
    tasks.add(task);
    if (waiting.getAndIncrement() > 0) {
      return;
    }
    do {
      try {
        tasks.remove().run();
      } catch (RuntimeException thrown) {
        report(thrown);
      }
    } while (waiting.decrementAndGet() > 0);
  }

  private void report(RuntimeException thrown) {
    try {
      failed.accept(thrown);
    } catch (RuntimeException again) {
      LOG.error("cannot handle a failure of storage", again);
    }
  }

  /** The stage of a call, failed if the call throws. */
  static <T extends @Nullable Object> CompletionStage<T> attempt(
      Supplier<CompletionStage<T>> call) {
    try {
      return call.get();
    } catch (RuntimeException thrown) {
      return CompletableFuture.failedFuture(thrown);
    }
  }
}
