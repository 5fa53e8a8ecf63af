package coffer.stage;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The client's request that a thread works for. Log lines and audit records name it. Work that goes
 * on in other threads keeps it where a stage is passed through {@link #keep}.
 */
public class RequestScope {
  private static final ThreadLocal<@Nullable RequestScope> CURRENT = new ThreadLocal<>();

  private final String requestId;
  private final @Nullable Timeline timeline;

  /**
   * @param requestId as in {@code x-amz-request-id}
   */
  public RequestScope(String requestId) {
    this(requestId, null);
  }

  /** The scope of a request that is timed, unless {@code timeline} is null. */
  public RequestScope(String requestId, @Nullable Timeline timeline) {
    this.requestId = requestId;
    this.timeline = timeline;
  }

  /** Null unless the request is timed. */
  public final @Nullable Timeline timeline() {
    return timeline;
  }

  public final String requestId() {
    return requestId;
  }

  /** The scope of the current thread; null if it works for no request. */
  public static @Nullable RequestScope current() {
    return CURRENT.get();
  }

  /** The id of the current thread's request; empty if it works for none. */
  public static String currentId() {
    var scope = CURRENT.get();
    return scope == null ? "" : scope.requestId;
  }

  /** Runs a task for the request of {@code scope}, or for none if that is null. */
  public static <T> T call(@Nullable RequestScope scope, Supplier<T> task) {
    var outer = CURRENT.get();
    CURRENT.set(scope);
    try {
      return task.get();
    } finally {
      CURRENT.set(outer);
    }
  }

  /**
   * Returns a stage whose dependents run for the current thread's request, whichever thread
   * completes {@code stage}.
   */
  public static <T> CompletionStage<T> keep(CompletionStage<T> stage) {
    var scope = CURRENT.get();
    if (scope == null || isDone(stage)) {
      return stage;
    }
    var kept = new CompletableFuture<T>();
    stage.whenComplete(
        (value, failure) ->
            call(
                scope,
                () ->
                    failure == null ? kept.complete(value) : kept.completeExceptionally(failure)));
    return kept;
  }

  /** Whether dependents run in this thread. The stages of {@code completedStage} refuse to say. */
  private static boolean isDone(CompletionStage<?> stage) {
    return stage.getClass() == CompletableFuture.class && ((CompletableFuture<?>) stage).isDone();
  }
}
