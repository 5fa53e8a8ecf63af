package coffer.stage;

import java.util.concurrent.CompletionException;

/** The unwrapping of failures of a {@link java.util.concurrent.CompletionStage}. */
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
}
