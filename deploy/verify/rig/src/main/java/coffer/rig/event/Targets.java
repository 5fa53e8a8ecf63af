package coffer.rig.event;

import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.RootClient;
import coffer.rig.workload.Connection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The three targets of a run. Each receiver has buckets of its own; the site gets those of both.
 */
record Targets(QueueConsumer queue, WebhookReceiver webhook, SecondSite site)
    implements AutoCloseable {
  static final EventBuckets OF_QUEUE = EventBuckets.of("queue");
  static final EventBuckets OF_WEBHOOK = EventBuckets.of("webhook");

  private static final String NAME = "rig";

  /** Starts them, makes them known to the cluster, and creates the buckets with their rules. */
  static Targets start(LocalCluster cluster, Path siteFolder, long seed)
      throws IOException, InterruptedException {
    var queue = new QueueConsumer(cluster, NAME, seed);
    var webhook = new WebhookReceiver(cluster.network().clientHost());
    Targets targets;
    try {
      targets = new Targets(queue, webhook, SecondSite.start(cluster, siteFolder));
    } catch (IOException failed) {
      webhook.close();
      throw failed;
    }
    try {
      targets.connect(cluster);
    } catch (IOException | RuntimeException failed) {
      targets.close();
      throw failed;
    }
    Thread.ofVirtual().name("consumer").start(queue::run);
    return targets;
  }

  private void connect(LocalCluster cluster) throws IOException {
    var operator = new RootClient(cluster.endpoints(), cluster.credentials());
    var keys = site.store().credentials();
    operator.createTarget("webhook", NAME, webhook.url(), Map.of());
    operator.createTarget(
        "site",
        NAME,
        site.url(),
        Map.of("AccessKeyId", keys.accessKey(), "Secret", keys.secretKey()));
    try (var first = Connection.to(cluster, 0);
        var second = Connection.to(site.store(), 0)) {
      var siteArn = "arn:coffer:site:::" + NAME;
      OF_QUEUE.create(first.s3(), second.s3(), queue.arn(), siteArn);
      OF_WEBHOOK.create(first.s3(), second.s3(), "arn:coffer:webhook:::" + NAME, siteArn);
    }
  }

  @Override
  public void close() {
    queue.close();
    webhook.close();
    site.close();
  }
}
