package coffer.node.index.log.raft;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The batching of read barriers: one confirmation of leadership serves all reads that were waiting
 * when it was requested. Later reads wait for the next one, or for an entry proposed meanwhile.
 *
 * @param <T> result of the confirmation
 */
public final class ReadBarriers<T> {
  private final Supplier<CompletionStage<T>> confirmation;
  private boolean inFlight;
  private @Nullable CompletableFuture<T> waiting;

  /**
   * @param confirmation requests one; fails when there is no leader
   */
  public ReadBarriers(Supplier<CompletionStage<T>> confirmation) {
    this.confirmation = confirmation;
  }

  /** Completes with a confirmation requested after this call. */
  public CompletionStage<T> next() {
    CompletableFuture<T> mine;
    synchronized (this) {
      if (waiting == null) {
        waiting = new CompletableFuture<>();
      }
      mine = waiting;
      if (inFlight) {
        return mine.minimalCompletionStage();
      }
      inFlight = true;
    }
    confirmForWaiting();
    return mine.minimalCompletionStage();
  }

  /** Takes the waiting reads, which an entry about to be proposed will serve; null for none. */
  synchronized @Nullable CompletableFuture<T> takeWaiting() {
    var taken = waiting;
    waiting = null;
    return taken;
  }

  private void confirmForWaiting() {
    var served = takeWaiting();
    if (served == null) {
      ended();
      return;
    }
    confirmation
        .get()
        .whenComplete(
            (result, failure) -> {
              complete(served, result, failure);
              ended();
            });
  }

  private void ended() {
    synchronized (this) {
      if (waiting == null) {
        inFlight = false;
        return;
      }
    }
    confirmForWaiting();
  }

  static <T> void complete(CompletableFuture<T> served, T result, @Nullable Throwable failure) {
    if (failure == null) {
      served.complete(result);
    } else {
      served.completeExceptionally(failure);
    }
  }
}
