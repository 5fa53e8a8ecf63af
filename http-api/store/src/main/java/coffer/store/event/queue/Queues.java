package coffer.store.event.queue;

import coffer.iam.binding.PrincipalBinding;
import coffer.store.event.Queue;
import coffer.store.event.Targets;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * What a node has of queues.
 *
 * @param principals binds those that policies name
 * @param caughtUp completes when {@code rows} has all changes acknowledged before the call
 */
public record Queues(
    Targets<Queue> rows,
    Messages messages,
    LongPolls polls,
    PrincipalBinding principals,
    Supplier<CompletionStage<Void>> caughtUp) {

  /** The same queues with another binding of principals. */
  public Queues with(PrincipalBinding other) {
    return new Queues(rows, messages, polls, other, caughtUp);
  }
}
