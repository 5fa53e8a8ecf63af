package coffer.node.start.event;

import coffer.http.KeyServiceGateway;
import coffer.http.event.targets.TargetOperations;
import coffer.http.event.webhook.WebhookAccess;
import coffer.http.event.webhook.Webhooks;
import coffer.kms.rootkey.RootKey;
import coffer.node.admin.DropRoutes;
import coffer.node.index.IndexNode;
import coffer.node.replication.SiteTrial;
import coffer.store.event.Outboxes;
import coffer.store.event.Site;
import coffer.store.event.TargetAccess;
import coffer.store.event.TargetFailures;
import coffer.store.event.TargetSecrets;
import coffer.store.event.Targets;
import coffer.store.event.Webhook;
import coffer.worker.CrashCounts;
import coffer.worker.Workers;
import java.util.function.BiConsumer;

/** The start of the operator's API for targets, and of the delivery to webhooks. */
public final class NodeTargets {

  private NodeTargets() {}

  /**
   * @param stopWith registers started services, to be stopped in reverse order
   * @return what notification configurations ask about webhooks
   */
  public static TargetAccess start(
      IndexNode index,
      Outboxes outboxes,
      TargetFailures failures,
      RootKey rootKey,
      KeyServiceGateway.Dependencies services,
      EventTasks periodic,
      CrashCounts crashes,
      Workers workers,
      BiConsumer<String, AutoCloseable> stopWith) {
    var ring = index.keyRing();
    var secrets = new TargetSecrets(rootKey);
    var stored = new Targets<>(ring, Webhook.class);
    var webhooks =
        new Webhooks(
            stored,
            outboxes,
            periodic.paused(),
            secrets,
            failures,
            services.clock(),
            crashes,
            workers);
    stopWith.accept("webhooks", webhooks);
    webhooks.register(services.metrics());
    var tasks = workers.group();
    // A delivery that cannot be recorded would be repeated without end.
    if (!index.isReadOnly()) {
      periodic.every(tasks, "review of webhooks", webhooks::review);
    }
    stopWith.accept("review of webhooks", tasks);
    new DropRoutes(outboxes, new Targets<>(ring, Site.class)).addTo(services.admin());
    var iam = services.iam();
    iam.manageTargetsWith(
        new TargetOperations(
            ring,
            iam.directory().accounts(),
            secrets,
            outboxes,
            failures,
            webhooks,
            new SiteTrial(secrets::open)::run));
    return new WebhookAccess(stored, outboxes);
  }
}
