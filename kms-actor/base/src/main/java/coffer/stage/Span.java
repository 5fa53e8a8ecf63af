package coffer.stage;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The measurement of one call for a {@link Timeline}. A span counts only once one of its methods is
 * called, so a call that throws leaves nothing open. Without a timeline it does nothing, and
 * nothing is allocated.
 */
public final class Span {
  private static final Span NONE = new Span(null, Step.QUEUE, 0);

  private final @Nullable Timeline timeline;
  private final Step step;
  private final long begun;

  private Span(@Nullable Timeline timeline, Step step, long begun) {
    this.timeline = timeline;
    this.step = step;
    this.begun = begun;
  }

  /** Begins a span of the current thread's request, if that is timed. */
  public static Span begin(Step step) {
    var timeline = Timeline.current();
    return timeline == null ? NONE : new Span(timeline, step, timeline.now());
  }

  /** Ends a call that did not wait. */
  public void end() {
    if (timeline != null) {
      timeline.open(step, begun);
      timeline.close(step, begun, false);
    }
  }

  /** Ends with the stage. The dependents of the returned one run for the same request. */
  public <T> CompletionStage<T> until(CompletionStage<T> stage) {
    return timeline == null ? stage : RequestScope.keep(watch(stage));
  }

  /** As {@link #until}, for a stage whose dependents may work for other requests. */
  public <T extends @Nullable Object> CompletionStage<T> watch(CompletionStage<T> stage) {
    var into = timeline;
    if (into == null) {
      return stage;
    }
    into.open(step, begun);
    // A dependent stage would wrap the failure, and so make traced requests fail differently.
    var ended = new CompletableFuture<T>();
    stage.whenComplete(
        (value, failure) -> {
          into.close(step, begun, failure != null);
          if (failure == null) {
            ended.complete(value);
          } else {
            ended.completeExceptionally(failure);
          }
        });
    return ended;
  }
}
