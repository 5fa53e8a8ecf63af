package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.report.NodeReport;
import coffer.node.config.StartException;
import coffer.node.peer.ReleasedMessages;
import coffer.node.peer.route.WireJson;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The status as nodes, scripts and dashboards of release 0.5.0 write and read it. */
final class StatusPageTest {
  private static <T> T assertKept(String name, Class<T> type) throws IOException {
    byte[] released;
    try (var in = StatusPageTest.class.getResourceAsStream("/status-0.5.0/" + name + ".json")) {
      released = Objects.requireNonNull(in).readAllBytes();
    }
    var status = WireJson.parse(released, type);
    var json = new JsonMapper();
    ReleasedMessages.assertKept(
        name, json.readTree(released), json.readTree(WireJson.text(status)));
    return status;
  }

  @Test
  void portThatClosesConnectionsMayHaveTls() throws IOException {
    try (var port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> answerAll(port, ""));
      var url = URI.create("http://127.0.0.1:" + port.getLocalPort());
      var refused = assertThrows(StartException.class, () -> StatusPage.ask(url, Optional.empty()));
      assertTrue(String.valueOf(refused.getMessage()).contains("https://"), refused.getMessage());
    }
  }

  @Test
  void portThatAnswersInPlainHttpHasNoTls() throws IOException {
    try (var port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> answerAll(port, "HTTP/1.1 400 Bad Request\r\n\r\n"));
      var url = URI.create("https://127.0.0.1:" + port.getLocalPort());
      var refused = assertThrows(StartException.class, () -> StatusPage.ask(url, Optional.empty()));
      assertTrue(String.valueOf(refused.getMessage()).contains("http://"), refused.getMessage());
    }
  }

  private static void answerAll(ServerSocket port, String answer) {
    try {
      while (true) {
        var client = port.accept();
        client.getInputStream().read(new byte[8192]);
        client.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
        client.close();
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  @Test
  void reportOfRelease050IsReadable() throws IOException {
    assertEquals(List.of(), assertKept("NodeStatus", NodeReport.class).findings().shortScopes());
  }

  @Test
  void statusIsCompatibleAsJsonAndReadableAsText() throws IOException {
    var status = assertKept("ClusterStatus", ClusterStatus.class);
    assertEquals(
        """
        cluster c1
          node zone1-az1/n1           up        http://127.0.0.1:9000 n1, 1 copy or shard missing, 2 copies or shards repaired, 3 copies or shards to move away
          group region                leader zone1-az1/n1, voters zone1-az1/n1, 0 listeners
          group zone/zone1-az1        leader zone1-az1/n1, voters zone1-az1/n1, 0 listeners
          feature level 5
          blobs with too few copies or shards: 4 or more
          degraded: unknown, unavailable: unknown, lost: unknown
          fault tolerance: unknown (target: none), because the blobs have not all been counted yet
          room for objects: 512 MiB
        WARNING BLOBS_MISPLACED: 4 blobs have yet to be copied to a node or drive that should have it.
                Wait: the nodes copy them automatically if they have free space.
        UNKNOWN BLOBS_UNKNOWN: The blobs have not all been counted yet in zone/zone1-az1.
                Fix the other conditions, if there are any, and wait for the count.
        NOT HEALTHY
        """,
        StatusPage.text(status));
  }
}
