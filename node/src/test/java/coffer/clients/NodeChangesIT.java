package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DataFolder;
import coffer.node.peer.HttpPeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.ReleasedMessages;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import coffer.node.peer.tls.TlsContexts;
import coffer.node.start.ClusterFolder;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster under {@code --tls} whose nodes change: their address, their release, their number. */
@StartsCluster
@Timeout(300)
final class NodeChangesIT {
  private static final String ZONE = "zone1-az1";
  private static int port;
  private static StartedServer first;
  private static Optional<SSLContext> trust;

  @BeforeAll
  static void start() throws Exception {
    port = FreePorts.inARow(3);
    first =
        StartedServer.embeddedIn(
            Files.createTempDirectory("coffer-it"),
            "--tls",
            "--cluster-host",
            "127.0.0.1",
            "--cluster-port",
            Integer.toString(port));
    var authority = ClusterAuthority.certificateIn(ClusterFolder.tls(first.data())).orElseThrow();
    trust = Optional.of(TlsContexts.trusting(authority));
  }

  @AfterAll
  static void stop() throws IOException {
    first.close();
  }

  private static ClusterStatus await(Predicate<ClusterStatus> wished) {
    long deadline = System.nanoTime() + Duration.ofSeconds(100).toNanos();
    while (true) {
      var status = StatusPage.ask(first.endpoint(), trust);
      if (wished.test(status)) {
        return status;
      }
      assertTrue(System.nanoTime() < deadline, StatusPage.text(status));
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }
  }

  @Test
  void aNodeThatReturnsElsewhereIsFoundAndCanLeave() throws Exception {

    var data = Files.createTempDirectory("coffer-it");
    var joined =
        StartedServer.embeddedIn(
            data,
            "--cluster-host",
            "127.0.0.1",
            "--cluster-port",
            Integer.toString(FreePorts.inARow(3)),
            "--join",
            "127.0.0.1:" + port,
            "--cluster-id",
            DataFolder.clusterIdOf(first.data()),
            "--token",
            first.joinToken());
    try {
      await(status -> status.healthy() && names(status, joined.endpoint().toString()));
    } finally {
      joined.stop();
    }
    try (var moved = StartedServer.embeddedIn(data, "--tls", "--host", "localhost")) {
      var url = moved.endpoint("localhost").toString();
      assertEquals(2, await(now -> now.healthy() && names(now, url)).nodes().size());
      var id = DataFolder.openUnlocked(data).nodeId();
      var left = Coffer.launch("decommission", "--data", first.data().toString(), "--node", id);
      assertTrue(left.endsWith("exit 0"), left);
      await(now -> now.nodes().size() == 1);
    }
  }

  private static boolean names(ClusterStatus status, String url) {
    return status.nodes().stream().anyMatch(node -> node.url().equals(url));
  }

  /** Those that a node has from its start on; the others are in the tests of the metrics. */
  @Test
  void monitoringOfTheFirstReleaseFindsItsMetrics() throws Exception {
    try (var client = HttpClient.newBuilder().sslContext(trust.orElseThrow()).build()) {
      var request = HttpRequest.newBuilder(first.endpoint().resolve("/-/metrics")).build();
      var lines = client.send(request, HttpResponse.BodyHandlers.ofString()).body().lines();
      assertTrue(
          lines
              .toList()
              .containsAll(
                  List.of(
                      "# TYPE coffer_bytes_healed_total counter",
                      "# TYPE coffer_copies_damaged_total counter",
                      "# TYPE coffer_index_damaged_total counter",
                      "# TYPE coffer_index_leader gauge",
                      "# TYPE coffer_index_replaced_total counter",
                      "# TYPE coffer_peers_reachable gauge",
                      "# TYPE coffer_runs_healed_total counter",
                      "# TYPE coffer_runs_missing gauge",
                      "coffer_index_damaged_total 0",
                      "coffer_index_leader{group=\"zone/zone1-az1\"} 1")));
    }
  }

  @Test
  void callsOfTheReleaseBeforeAreAnswered() throws Exception {
    var folder = DataFolder.openUnlocked(first.data());
    try (var rootKey = RootKeys.open(new RootKeySource.GeneratedFile(), first.data())) {
      var authority =
          ClusterAuthority.open(ClusterFolder.tls(first.data()), rootKey, Clock.systemUTC());
      var name = new NodeName(DataFolder.clusterIdOf(first.data()), ZONE, folder.nodeId());
      var to = new Member(folder.nodeId(), ZONE, "127.0.0.1", port, "", Member.State.ACTIVE, "");
      try (var calls =
          new HttpPeerCalls(
              PeerNetwork.SOCKETS, new NodeTls(authority, name, List.of("127.0.0.1")))) {
        var find =
            ReleasedMessages.of("call").stream()
                .filter(call -> call.name().equals("FindBucket"))
                .findFirst()
                .orElseThrow();
        for (var path : List.of("/index/region", "/index/zone/zone1-az1")) {
          assertTrue(call(calls, to, path, find.bytes()).length > 0, path);
        }
        for (var path : List.of("/status", "/zone", "/term/region")) {
          assertTrue(call(calls, to, path, new byte[0]).length > 0, path);
        }
        var blob = new byte[16];
        blob[0] = 1;
        assertEquals(Integer.BYTES, call(calls, to, "/chunks/held", blob).length);
        try (var rows = calls.open(to, "/snapshot/region", new byte[0], Duration.ofSeconds(10))) {
          assertTrue(rows.read() >= 0);
        }
        assertEveryPathIsServed(calls, to);
      }
    }
  }

  private static byte[] call(HttpPeerCalls calls, Member to, String path, byte[] body) {
    return calls.call(to, path, body, Duration.ofSeconds(10)).toCompletableFuture().join();
  }

  /** Calls without a request either only read, or are refused as malformed. */
  private static void assertEveryPathIsServed(HttpPeerCalls calls, Member to) {
    for (var path : PeerPath.values()) {
      try {
        call(calls, to, path.text(), new byte[0]);
      } catch (CompletionException failed) {
        var refused = assertInstanceOf(PeerException.Refused.class, failed.getCause(), path.name());
        assertNotEquals(PeerRefusal.STARTING, refused.refusal(), path.name());
      }
    }
  }
}
