package coffer.lab.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.Lab;
import coffer.lab.cluster.ClusterUnderTest;
import coffer.lab.cluster.MonitoringPage;
import coffer.lab.cluster.RootClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code coffer trace} in a cluster of three. */
@CofferLab
@Timeout(300)
final class TraceIT {

  private static final String BODY = "x".repeat(100_000);

  private static RootClient client(Lab lab, int zone) {
    var root = lab.credentials();
    return new RootClient(
        List.of(lab.zones().get(zone).endpoint()),
        new ClusterUnderTest.Credentials(root.accessKeyId(), root.secretAccessKey()));
  }

  /** The first digits of the id of a zone's only node. */
  private static String node(Lab lab, int zone) throws IOException {
    var nodes = client(lab, zone).s3("GET", "/-/admin/v1/nodes", "").body();
    return Pattern.compile("\"self\":\"(\\w{8})")
        .matcher(nodes)
        .results()
        .toList()
        .getFirst()
        .group(1);
  }

  @Test
  void firstScreenNamesTheSlowDriveThatTheQuorumHides(Lab lab) throws IOException {
    var client = client(lab, 1);
    client.s3("PUT", "/traced", "");
    client.s3("PUT", "/traced/warm", BODY);
    var drive = "drive data on " + node(lab, 2);
    lab.inject("drive-slow z3n1d1 500ms");
    try (var trace = new RunningTrace(lab, "--bucket", "traced", "--min-duration", "450ms")) {
      assertEquals(200, client.s3("PUT", "/traced/a", BODY).status());
      assertTrue(
          trace.await("slowest: " + drive + " write") <= RunningTrace.SCREEN_LINES, trace.text());
      // A second request shows that the lines of the first are complete.
      client.s3("PUT", "/traced/b", BODY);
      trace.await("traced/b");
      assertTrue(trace.text().contains("drive data on " + node(lab, 1) + " write"), trace.text());
      for (var step : List.of(node(lab, 1) + " ", "queue ", "auth ", "kms ", "index ", "peer ")) {
        assertTrue(trace.text().contains(step), trace.text());
      }
      assertEquals(BODY, client(lab, 2).s3("GET", "/traced/warm", "").body());
      trace.await("GetObject traced/warm");
      trace.await("slowest: " + drive + " read");
    }
    for (int more = 0; more < 5; more++) {
      client.s3("PUT", "/traced/" + more, BODY);
    }
    var metrics = MonitoringPage.METRICS.read(lab.zones().get(1).endpoint());
    assertTrue(metrics.contains("coffer_peer_call_seconds_count{peer=\"" + node(lab, 2)), metrics);
    assertTrue(metrics.contains("coffer_drive_call_seconds_count{drive=\"data\",work=\"write\"}"));
    var latency = client.s3("GET", "/-/admin/v1/latency", "").body();
    assertEquals(
        3,
        Pattern.compile("\"name\":\"data\",\"work\":\"write\"").matcher(latency).results().count(),
        latency);
  }

  @Test
  void goesOnWithoutANodeAndShowsNoSecret(Lab lab) throws IOException {
    var client = client(lab, 1);
    client.s3("PUT", "/traced", "");
    var lost = "Node " + node(lab, 2);
    try (var trace = new RunningTrace(lab, "--status", "4xx", "--bucket", "traced")) {
      lab.inject("zone-down " + lab.zones().get(2).name());
      trace.await(lost + " is not traced: ");
      client.s3("PUT", "/traced/unwanted", "x");
      var refused =
          client.get(
              "/traced/a%1B%5B2Jb?X-Amz-Signature=private",
              Map.of(
                  "x-amz-security-token", "private",
                  "x-amz-server-side-encryption-customer-key", "private"));
      assertEquals(4, refused.getResponseCode() / 100);
      refused.disconnect();
      trace.await("traced/a\\u{1b}[2Jb");
      lab.heal();
      trace.await(lost + " is traced now.");
      for (var hidden : List.of("private", "unwanted", "\u001b", lab.credentials().accessKeyId())) {
        assertFalse(trace.text().contains(hidden), trace.text());
      }
    }
  }
}
