package coffer.node.cluster.census;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * How long the answers of nodes are waited for.
 *
 * @param attempts how often a question is put
 * @param outlastsTimeouts whether it is put again after a timeout, too
 * @param wanted whether the answers are still of use
 */
record Patience(int attempts, boolean outlastsTimeouts, BooleanSupplier wanted) {
  /** For a client or an operator, who waits. */
  static final Patience SHORT = new Patience(3, false, () -> true);

  private static final int COUNT_ATTEMPTS = 5;
  private static final long LOOK_MILLIS = 100;

  /** For a count, which a node that is merely busy must not spoil. One that is down ends it. */
  static Patience whileWanted(BooleanSupplier wanted) {
    return new Patience(COUNT_ATTEMPTS, true, wanted);
  }

  /** The same, until this time has passed. */
  Patience atMost(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    return new Patience(
        attempts, outlastsTimeouts, () -> System.nanoTime() - end < 0 && wanted.getAsBoolean());
  }

  /** Blocks; fails as soon as the answer is of no use any more. */
  <T> T await(CompletionStage<T> answer) throws ExecutionException, InterruptedException {
    var coming = answer.toCompletableFuture();
    while (true) {
      try {
        return coming.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException notYet) {
        if (!wanted.getAsBoolean()) {
          throw new ExecutionException(new CancellationException("no longer wanted"));
        }
      }
    }
  }
}
