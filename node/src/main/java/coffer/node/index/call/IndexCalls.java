package coffer.node.index.call;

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
    return call(group, call, DEADLINE).thenApply(reply::cast);
  }
}
