package coffer.node.replication;

import coffer.stage.Reason;
import coffer.stage.StageFailure;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The waits of senders, which all end with CancellationException when the thread is to stop. */
final class Waits {
  private Waits() {}

  /** A call that blocks. */
  interface Wait<T> {
    T get() throws InterruptedException;
  }

  static <T> T on(Wait<T> wait) {
    try {
      return wait.get();
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new CancellationException("replication stops");
    }
  }

  static void pause(Duration time) {
    on(() -> new Semaphore(0).tryAcquire(time.toNanos(), TimeUnit.NANOSECONDS));
  }

  /** The result of a stage, or its own exception. */
  static <T> T of(CompletionStage<T> stage) {
    return on(
        () -> {
          try {
            return stage.toCompletableFuture().get();
          } catch (ExecutionException failed) {
            throw StageFailure.cause(Objects.requireNonNullElse(failed.getCause(), failed))
                    instanceof RuntimeException cause
                ? cause
                : new IllegalStateException(Reason.of(failed), failed);
          }
        });
  }

  /** Does work with some permits of a semaphore. */
  static <T> T holding(Semaphore semaphore, int permits, Supplier<T> work) {
    int taken =
        on(
            () -> {
              semaphore.acquire(permits);
              return permits;
            });
    try {
      return work.get();
    } finally {
      semaphore.release(taken);
    }
  }
}
