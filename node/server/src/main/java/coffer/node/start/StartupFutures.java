package coffer.node.start;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** The waiting for futures at start, which rethrows the cause of a failure. */
final class StartupFutures {
  /** The JVM's common pool has a single thread on two cores, which tasks would have to wait for. */
  static final Executor ASIDE =
      task -> Thread.ofPlatform().daemon().name("coffer-start").start(task);

  private StartupFutures() {}

  static <T> T on(CompletableFuture<T> stage) {
    try {
      return stage.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }
}
