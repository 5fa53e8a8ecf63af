package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import coffer.fixture.FreePorts;
import coffer.manual.MetricsPage;
import coffer.manual.MetricsPage.Metric;
import coffer.node.client.S3Access;
import coffer.node.client.SignedClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ReplicationRule;

/** A cluster node with every optional metric serves just what {@code metrics.md} describes. */
final class MetricsPageIT {
  private static final Pattern LABEL = Pattern.compile("(?<=[{,])\\w+(?==\")");

  @Test
  void namesTypesAndLabelsMatch(@TempDir Path folder) throws Exception {
    var settings =
        Files.writeString(
            folder.resolve("coffer.conf"), "metrics.buckets=1, access-log.enabled=on");
    try (var collector = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var server =
            StartedServer.startWith(
                Map.of(
                    "OTEL_EXPORTER_OTLP_ENDPOINT",
                    "http://127.0.0.1:" + collector.getLocalPort(),
                    "OTEL_TRACES_SAMPLER",
                    "always_off"),
                "--config=" + settings,
                "--cluster-host=127.0.0.1",
                "--cluster-port=" + FreePorts.inARow(3));
        var s3 = server.s3();
        var kms = server.kms()) {
      s3.createBucket(request -> request.bucket("counted"));
      s3.listObjectsV2(request -> request.bucket("counted"));
      new QuotaSteps(server.endpoint()).limitBytes("counted", 1);
      new QuotaSteps(server.endpoint()).refuseAnAccount();
      kms.listKeys();
      causeEvents(server, s3, "http://127.0.0.1:" + collector.getLocalPort());

      // Blobs and objects have no series until the node has counted them.
      var documented = MetricsPage.read();
      // It needs a second node; TraceIT has one.
      assertNotNull(documented.remove("coffer_peer_call_seconds"));
      long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
      while (!scrape(server).keySet().containsAll(documented.keySet())
          && System.nanoTime() < deadline) {
        Thread.sleep(200);
      }
      assertEquals(documented, scrape(server));
    }
  }

  /** Gives a webhook and a site, which never answer, an event each. */
  private static void causeEvents(StartedServer server, S3Client s3, String silent) {
    try (var client = SignedClient.of(S3Access.of(PythonScript.clientOf(server.endpoint())))) {
      client.query(
          "iam",
          "CreateTarget",
          Map.of("Kind", "webhook", "Name", "silent", "Endpoint", silent, "TimeoutSeconds", "1"));
      client.query(
          "iam",
          "CreateTarget",
          Map.of(
              "Kind",
              "site",
              "Name",
              "silent",
              "Endpoint",
              silent,
              "AccessKeyId",
              "AKID",
              "Secret",
              StartedServer.SECRET));
      s3.createBucket(request -> request.bucket("sent").objectLockEnabledForBucket(true));
      var notification =
          """
          <NotificationConfiguration><QueueConfiguration><Queue>arn:coffer:webhook:::silent</Queue>
          <Event>s3:ObjectCreated:*</Event></QueueConfiguration></NotificationConfiguration>\
          """;
      var untested = Map.of("x-amz-skip-destination-validation", "true");
      client.send(
          "PUT",
          "/sent",
          Map.of("notification", ""),
          untested,
          notification.getBytes(StandardCharsets.UTF_8));
      var rule =
          ReplicationRule.builder()
              .status("Enabled")
              .destination(to -> to.bucket("arn:aws:s3:::copy"))
              .build();
      s3.putBucketReplication(
          request ->
              request
                  .bucket("sent")
                  .replicationConfiguration(
                      all -> all.role("arn:coffer:site:::silent").rules(rule)));
      s3.putObject(request -> request.bucket("sent").key("k"), RequestBody.empty());
      client.send("POST", "/sent", Map.of("replication-resync", ""));
      s3.putObject(
          put -> put.bucket("sent").key("left out").serverSideEncryption("aws:kms"),
          RequestBody.empty());
    }
  }

  private static Map<String, Metric> scrape(StartedServer server) throws IOException {
    String text;
    try (var body = server.endpoint().resolve("/-/metrics").toURL().openStream()) {
      text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
    var metrics = new TreeMap<String, Metric>();
    Set<String> labels = new HashSet<>();
    for (var line : text.lines().toList()) {
      if (line.startsWith("# TYPE ")) {
        var words = line.split(" ");
        labels = new HashSet<>();
        metrics.put(words[2], new Metric(words[3], labels));
      } else if (!line.startsWith("#")) {
        labels.addAll(LABEL.matcher(line).results().map(MatchResult::group).toList());
        labels.remove("le");
      }
    }
    return metrics;
  }
}
