package coffer.stage;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The failures of a {@link CompletionStage}. */
public final class StageFailure {
  private StageFailure() {}

  /**
   * Returns the original failure. Dependent stages wrap it in a {@link CompletionException}, the
   * failed stage itself does not.
   */
  public static Throwable cause(Throwable failure) {
    var cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /** Returns the stage of a call, or a failed one if the call throws. */
  public static <T extends @Nullable Object> CompletionStage<T> attempt(
      Supplier<CompletionStage<T>> call) {
    try {
      return call.get();
    } catch (RuntimeException thrown) {
      return CompletableFuture.failedFuture(thrown);
    }
  }
}
