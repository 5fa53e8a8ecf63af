package coffer.lab.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.Lab;
import coffer.lab.cluster.ClusterUnderTest;
import coffer.lab.cluster.RootClient;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import software.amazon.awssdk.services.s3.model.ReplicationRule;

/** Nothing reaches a target during its fault, and everything does afterwards. */
@CofferLab
@Timeout(300)
final class TargetFaultsIT {
  /** Far longer than a delivery takes without a fault. */
  private static final Duration HELD = Duration.ofSeconds(1);

  private static RootClient root(Lab lab) {
    var keys = lab.credentials();
    return new RootClient(
        List.of(lab.endpoint()),
        new ClusterUnderTest.Credentials(keys.accessKeyId(), keys.secretAccessKey()));
  }

  private static S3Client s3(Lab lab) {
    var keys = lab.credentials();
    return S3Client.builder()
        .endpointOverride(lab.endpoint())
        .region(Region.US_EAST_1)
        .forcePathStyle(true)
        .credentialsProvider(
            () -> AwsBasicCredentials.create(keys.accessKeyId(), keys.secretAccessKey()))
        .build();
  }

  @Test
  void eventsWaitWhileTheirTargetIsDown(Lab lab) throws Exception {
    var messages = new LinkedBlockingQueue<String>();
    var webhook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          try (exchange) {
            messages.add(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(200, -1);
          }
        });
    webhook.start();
    try (var s3 = s3(lab)) {
      var url = URI.create("http://127.0.0.1:" + webhook.getAddress().getPort() + "/");
      root(lab).createTarget("webhook", "orders", url, Map.of());
      s3.createBucket(b -> b.bucket("notifying"));
      var rule =
          QueueConfiguration.builder()
              .queueArn("arn:coffer:webhook:::orders")
              .eventsWithStrings("s3:ObjectCreated:*")
              .build();
      s3.putBucketNotificationConfiguration(
          b -> b.bucket("notifying").notificationConfiguration(c -> c.queueConfigurations(rule)));
      assertTrue(messages.take().contains("s3:TestEvent"));

      lab.inject("target-down orders");
      assertEquals(200, root(lab).s3("PUT", "/notifying/book", "text").status());
      assertNull(messages.poll(HELD.toMillis(), TimeUnit.MILLISECONDS));
      lab.heal();
      assertTrue(messages.take().contains("\"book\""));
    } finally {
      webhook.stop(0);
    }
  }

  /** The lab stands in for the second site, with another bucket. */
  @Test
  void versionsWaitWhileTheirSiteIsCutOff(Lab lab) throws Exception {
    var keys = lab.credentials();
    var access = Map.of("AccessKeyId", keys.accessKeyId(), "Secret", keys.secretAccessKey());
    root(lab).createTarget("site", "second", lab.endpoint(), access);
    try (var s3 = s3(lab)) {
      for (var bucket : List.of("originals", "replicas")) {
        s3.createBucket(b -> b.bucket(bucket));
        s3.putBucketVersioning(
            b -> b.bucket(bucket).versioningConfiguration(v -> v.status("Enabled")));
      }
      var rule =
          ReplicationRule.builder()
              .status("Enabled")
              .priority(1)
              .filter(f -> f.prefix(""))
              .deleteMarkerReplication(m -> m.status("Disabled"))
              .destination(d -> d.bucket("arn:coffer:site:::second/replicas"))
              .build();
      s3.putBucketReplication(
          b ->
              b.bucket("originals")
                  .replicationConfiguration(c -> c.role("arn:coffer:site:::second").rules(rule)));
    }
    root(lab).s3("PUT", "/originals/first", "text");
    awaitReplica(lab, "first");

    lab.inject("site-cut-off second");
    assertEquals(200, root(lab).s3("PUT", "/originals/book", "text").status());
    Thread.sleep(HELD);
    assertEquals(404, root(lab).s3("GET", "/replicas/book", "").status());
    lab.heal();
    awaitReplica(lab, "book");
  }

  private static void awaitReplica(Lab lab, String key) throws IOException, InterruptedException {
    while (!root(lab).s3("GET", "/replicas/" + key, "").body().equals("text")) {
      Thread.sleep(HELD.dividedBy(10));
    }
  }

  @Test
  void unknownTargetIsRefused(Lab lab) {
    var refusal = assertThrows(IOException.class, () -> lab.inject("target-down nobody"));
    assertTrue(String.valueOf(refusal.getMessage()).contains("there is no webhook nobody"));
  }
}
