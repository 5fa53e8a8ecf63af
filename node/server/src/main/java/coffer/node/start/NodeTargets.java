package coffer.node.start;

import coffer.http.event.targets.TargetOperations;
import coffer.http.event.webhook.WebhookAccess;
import coffer.http.event.webhook.Webhooks;
import coffer.iam.operation.EventTargetHost;
import coffer.node.replication.SiteTrial;
import coffer.store.event.TargetAccess;
import coffer.store.event.TargetSecrets;
import coffer.store.event.Targets;
import coffer.store.event.Webhook;

/**
 * The webhooks and sites of a node.
 *
 * @param access what notification configurations ask about webhooks
 * @param operations the operator's API for targets
 */
record NodeTargets(TargetAccess access, EventTargetHost operations) {
  /** Starts the delivery to webhooks. */
  static NodeTargets start(
      OpenedStore store, Telemetry telemetry, KeyServices keys, NodeEvents events) {
    var ring = store.index().keyRing();
    var network = store.run().platform().targets();
    var secrets = new TargetSecrets(store.folder().rootKey());
    var stored = new Targets<>(ring, Webhook.class);
    var webhooks =
        new Webhooks(
            stored,
            events.outboxes(),
            events.tasks().paused(),
            secrets,
            network,
            events.failures(),
            store.clock(),
            telemetry.crashes(),
            store.workers());
    store.stops().add("webhooks", webhooks).register(telemetry.metrics());
    // A delivery that cannot be recorded would be repeated without end.
    if (!store.index().isReadOnly()) {
      events
          .tasks()
          .every(store.run().workers("review of webhooks"), "review of webhooks", webhooks::review);
    }
    return new NodeTargets(
        new WebhookAccess(stored, events.outboxes()),
        new TargetOperations(
            ring,
            keys.identities().accounts(),
            secrets,
            events.outboxes(),
            events.failures(),
            webhooks,
            new SiteTrial(secrets::open, network)::run));
  }
}
