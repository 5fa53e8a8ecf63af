package coffer.kms.ring;

import coffer.kms.ring.KeyRing.Write;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Changes of the key ring that are decided again after a conflict with another write. */
public final class OptimisticWrites {
  /**
   * An older request does not write again. Its client may have given up and gone on, and an
   * EnableKey that waited behind a partition must not undo the DisableKey that followed it.
   */
  static final Duration RETRY_WINDOW = Duration.ofSeconds(2);

  private static final int PAUSE_MS = 5;

  /** Why a change was given up; nothing of it was written. */
  public enum Refusal {
    TOO_MANY_CONFLICTS,
    TOO_LATE
  }

  private final Function<List<Write>, CompletionStage<Boolean>> ring;
  private final int attemptsMax;
  private final LongSupplier nanoTime;
  private final Function<Refusal, RuntimeException> error;

  /**
   * @param ring as {@link KeyRing#write}
   */
  public OptimisticWrites(
      Function<List<Write>, CompletionStage<Boolean>> ring,
      int attemptsMax,
      LongSupplier nanoTime,
      Function<Refusal, RuntimeException> error) {
    this.ring = ring;
    this.attemptsMax = attemptsMax;
    this.nanoTime = nanoTime;
    this.error = error;
  }

  /**
   * Completes with the decision whose writes are durable, or that has none.
   *
   * @param decide reads the rows; its first call is on the caller's thread
   */
  public <D> CompletionStage<D> run(Supplier<D> decide, Function<D, List<Write>> writesOf) {
    return attempt(decide, writesOf, nanoTime.getAsLong(), 1);
  }

  private <D> CompletionStage<D> attempt(
      Supplier<D> decide, Function<D, List<Write>> writesOf, long begun, int number) {
    var decision = decide.get();
    var writes = writesOf.apply(decision);
    if (writes.isEmpty()) {
      return CompletableFuture.completedFuture(decision);
    }
    if (number > 1 && nanoTime.getAsLong() - begun > RETRY_WINDOW.toNanos()) {
      throw error.apply(Refusal.TOO_LATE);
    }
    return ring.apply(writes)
        .thenCompose(
            written -> {
              if (written) {
                return CompletableFuture.completedFuture(decision);
              }
              if (number == attemptsMax) {
                throw error.apply(Refusal.TOO_MANY_CONFLICTS);
              }
              // This node may not have applied the conflicting write yet.
              var later =
                  CompletableFuture.delayedExecutor(
                      (long) PAUSE_MS * number, TimeUnit.MILLISECONDS);
              return CompletableFuture.supplyAsync(
                      () -> attempt(decide, writesOf, begun, number + 1), later)
                  .thenCompose(next -> next);
            });
  }
}
