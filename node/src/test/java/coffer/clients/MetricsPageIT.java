package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.manual.MetricsPage;
import coffer.manual.MetricsPage.Metric;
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

      // Blobs and objects have no series until the node has counted them.
      var documented = MetricsPage.read();
      long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
      while (!scrape(server).keySet().containsAll(documented.keySet())
          && System.nanoTime() < deadline) {
        Thread.sleep(200);
      }
      assertEquals(documented, scrape(server));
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
