package coffer.http.event.webhook;

import coffer.store.bucket.Bucket;
import coffer.store.event.Event;
import coffer.store.event.Outboxes;
import coffer.store.event.TargetAccess;
import coffer.store.event.Targets;
import coffer.store.event.Webhook;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The webhooks that a notification configuration may name. */
public record WebhookAccess(Targets<Webhook> webhooks, Outboxes outboxes) implements TargetAccess {
  @Override
  public String kind() {
    return "webhook";
  }

  @Override
  public Optional<String> refusal(String targetId, Bucket bucket) {
    return webhooks.find(targetId).filter(of -> of.target().admits(bucket.account())).isPresent()
        ? Optional.empty()
        : Optional.of(
            "The webhook does not exist, or the operator has not opened it to this account.");
  }

  /** MinIO sends no test events, so its consumers expect a record in each message. */
  @Override
  public CompletionStage<Void> test(String targetId, Event event) {
    return webhooks
            .find(targetId)
            .filter(of -> of.target().format() == Webhook.Format.AWS)
            .isPresent()
        ? outboxes.add(targetId, event)
        : CompletableFuture.completedFuture(null);
  }
}
