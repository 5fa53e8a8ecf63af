package coffer.node.index.call;

import coffer.stage.Span;
import coffer.stage.Step;
import coffer.store.event.Origin;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** The way to the leader of a group, wherever it runs. */
public interface IndexCalls {
  /** Default deadline of a call, longer than an election. */
  Duration DEADLINE = Duration.ofSeconds(10);

  /**
   * Calls the leader of {@code group}, retrying until it answers.
   *
   * @return fails with {@link coffer.store.StoreException}: ServiceUnavailable when there was no
   *     answer within {@code deadline}, SlowDown when too many calls are waiting
   */
  CompletionStage<IndexReply> call(String group, IndexCall call, Duration deadline);

  /**
   * As {@link #call(String, IndexCall, Duration)} within {@link #DEADLINE}.
   *
   * @param reply the expected type of reply
   */
  default <R extends IndexReply> CompletionStage<R> call(
      String group, IndexCall call, Class<R> reply) {
    return Span.begin(Step.INDEX).until(call(group, call, DEADLINE)).thenApply(reply::cast);
  }

  /** The same calls, whose events name the request that caused them. */
  default IndexCalls by(Origin origin) {
    return (group, call, deadline) ->
        call(
            group,
            call instanceof IndexCall.Write write && write.bucketOfEvents().isPresent()
                ? new IndexCall.Attributed(origin, write)
                : call,
            deadline);
  }
}
