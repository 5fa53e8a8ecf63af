package coffer.node.storage.search;

import coffer.node.peer.PeerException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * How long the answers of nodes are waited for.
 *
 * @param attempts how often a question is put
 * @param outlastsTimeouts whether it is put again after a timeout, too
 * @param wanted whether the answers are still of use
 */
public record Patience(int attempts, boolean outlastsTimeouts, BooleanSupplier wanted) {
  /** For work that is repeated anyway. */
  public static final Patience ONCE = new Patience(1, false, () -> true);

  /** For a client or an operator, who waits. */
  public static final Patience SHORT = new Patience(3, false, () -> true);

  private static final int COUNT_ATTEMPTS = 5;
  private static final long LOOK_MILLIS = 100;
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** For a count, which a node that is merely busy must not spoil. One that is down ends it. */
  public static Patience whileWanted(BooleanSupplier wanted) {
    return new Patience(COUNT_ATTEMPTS, true, wanted);
  }

  /** The same, until this time has passed. */
  public Patience atMost(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    return new Patience(
        attempts, outlastsTimeouts, () -> System.nanoTime() - end < 0 && wanted.getAsBoolean());
  }

  /**
   * Waits for an answer, and repeats the question after a failure. Blocks.
   *
   * @throws ExecutionException with the last failure
   */
  public <T> T await(CompletionStage<T> first, Supplier<CompletionStage<T>> again)
      throws ExecutionException, InterruptedException {
    var answer = first;
    for (int attempt = 1; ; attempt++) {
      try {
        return await(answer);
      } catch (ExecutionException failed) {
        boolean timedOut = failed.getCause() instanceof PeerException.Unanswered;
        if ((timedOut && !outlastsTimeouts) || attempt == attempts || !wanted.getAsBoolean()) {
          throw failed;
        }
        Thread.sleep(PAUSE.multipliedBy(attempt));
        answer = again.get();
      }
    }
  }

  /** Blocks; fails as soon as the answer is of no use any more. */
  public <T> T await(CompletionStage<T> answer) throws ExecutionException, InterruptedException {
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
