package coffer.store.event;

import coffer.leniency.Strictness;
import coffer.store.bucket.Bucket;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What a notification configuration asks of one kind of targets before it may name one. */
public interface TargetAccess {
  /** What the ids of these targets start with, before the slash. */
  String kind();

  /**
   * Says in a sentence why the bucket may not send to a target; empty if it may. The bucket's owner
   * reads it, so it must not tell whether another account's target exists. Never blocks.
   */
  Optional<String> refusal(String targetId, Bucket bucket);

  /** As {@link #refusal(String, Bucket)}, on a node with the given mode. */
  default Optional<String> refusal(String targetId, Bucket bucket, Strictness mode) {
    return refusal(targetId, bucket);
  }

  /**
   * Hands an event of the type {@link EventType#TEST} to a target that admits its bucket, as a rule
   * by {@link Outboxes#add}. A failure rejects the configuration.
   */
  CompletionStage<Void> test(String targetId, Event event);
}
