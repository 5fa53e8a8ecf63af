package coffer.store.event.queue;

import coffer.leniency.Leniency;
import coffer.leniency.Strictness;
import coffer.store.bucket.Bucket;
import coffer.store.event.Event;
import coffer.store.event.Outboxes;
import coffer.store.event.Queue;
import coffer.store.event.TargetAccess;
import coffer.store.event.Targets;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Queues as the targets of notifications. */
public record QueueAccess(Targets<Queue> queues, Outboxes outboxes, InstantSource clock)
    implements TargetAccess {
  @Override
  public String kind() {
    return Queue.KIND;
  }

  @Override
  public Optional<String> refusal(String targetId, Bucket bucket) {
    var queue = queues.find(targetId).map(Targets.Versioned::target);
    if (queue.isEmpty() && Queue.accountIn(targetId).equals(bucket.account())) {
      return Optional.of("The queue does not exist.");
    }
    return queue.filter(found -> admits(found, bucket)).isPresent()
        ? Optional.empty()
        : Optional.of(
            "No policy of the queue allows sqs:SendMessage to s3.amazonaws.com for this bucket.");
  }

  @Override
  public Optional<String> refusal(String targetId, Bucket bucket, Strictness mode) {
    var refusal = refusal(targetId, bucket);
    if (refusal.isPresent() || mode.allows(Leniency.EVENTS_WITHOUT_QUEUE_POLICY)) {
      return refusal;
    }
    return queues
        .find(targetId)
        .filter(found -> found.target().settings().policy().isEmpty())
        .map(
            found ->
                Strictness.refusal(
                    "The queue needs a policy that allows sqs:SendMessage to s3.amazonaws.com."));
  }

  private boolean admits(Queue queue, Bucket bucket) {
    return QueuePolicy.of(queue)
        .admits(queue.arn(bucket.region()), Event.Source.of(bucket), clock.instant());
  }

  @Override
  public CompletionStage<Void> test(String targetId, Event event) {
    return outboxes.add(targetId, event);
  }
}
