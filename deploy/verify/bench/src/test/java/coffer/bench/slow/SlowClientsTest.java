package coffer.bench.slow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.wire.Credentials;
import coffer.bench.wire.Encryption;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.Target;
import coffer.bench.wire.TrustedCertificates;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests with a server that fails in the ways that the benchmark must notice. */
final class SlowClientsTest {
  private static final int BYTES = 200_000;
  private static final Body BODY = Body.distinct(1, BYTES);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final HttpServer server;
  private final Measurement measured = new Measurement();

  SlowClientsTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private Client client(int number) {
    var at = Endpoint.list("http://127.0.0.1:" + server.getAddress().getPort());
    var target =
        new Target(
            "", at, "b", "r", Credentials.of("id", "secret", ""), new Encryption.S3(), false);
    return new Client(target, number, TrustedCertificates.ofJvm());
  }

  private static HttpHandler sending(int status, long from, long count) {
    return exchange -> {
      exchange.getRequestBody().readAllBytes();
      exchange.sendResponseHeaders(status, BYTES);
      try (var out = exchange.getResponseBody()) {
        BODY.pieces(from, count, out::write);
      }
    };
  }

  /** Downloads once, and expects this outcome and no other. */
  private void expect(Figure outcome, HttpHandler handler, Duration time) throws Exception {
    server.createContext("/", handler);
    try (var downloads = new SlowClients(this::client, measured)) {
      downloads.start(1, _ -> new Pace(4L * BYTES), (client, _) -> client.get("k", BODY));
      downloads.await(time);
    }
    for (var figure : EnumSet.range(Figure.COMPLETE, Figure.WRONG)) {
      assertEquals(figure == outcome ? 1.0 : 0.0, measured.get(figure), figure.label);
    }
  }

  @Test
  void aDownloadKeepsItsPace() throws Exception {
    expect(Figure.COMPLETE, sending(200, 0, BYTES), PATIENCE);
    assertTrue(measured.get(Figure.LONGEST_SECONDS) > 0.15);
  }

  @Test
  void anErrorIsARefusal() throws Exception {
    expect(Figure.REFUSED, sending(503, 0, BYTES), PATIENCE);
  }

  @Test
  void aMissingLastByteIsACut() throws Exception {
    expect(Figure.CUT, sending(200, 0, BYTES - 1), PATIENCE);
  }

  @Test
  void silenceIsACut() throws Exception {
    expect(Figure.CUT, _ -> {}, Duration.ofMillis(200));
  }

  @Test
  void bytesOfAnotherChunkAreWrong() throws Exception {
    expect(Figure.WRONG, sending(200, 1 << 20, BYTES), PATIENCE);
  }

  @Test
  void aPausedDownloadEndsOnlyAfterItResumes() throws Exception {
    server.createContext("/", sending(200, 0, BYTES));
    var pause = new Pause();
    try (var downloads = new SlowClients(this::client, measured)) {
      downloads.start(1, _ -> pause.throttle(), (client, _) -> client.get("k", BODY));
      do {
        assertFalse(downloads.await(Duration.ofMillis(100)));
      } while (pause.paused() == 0);
      pause.resume();
      assertTrue(downloads.await(PATIENCE));
    }
    assertEquals(1.0, measured.get(Figure.COMPLETE));
  }

  @Test
  void anUploadThatIsAcknowledgedAndLostMissesTheTarget() throws Exception {
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, -1);
          }
        });
    var second = Duration.ofSeconds(1);
    var plan = new SlowPlan(Set.of(Scenario.UPLOADS), 1, 1, 1, second, 1, second, 1, Duration.ZERO);
    var results = new Results(Optional.empty());
    new ScenarioRuns(plan, "mock", this::client, Optional.empty(), System.out).run(results);
    assertEquals(
        List.of("uploads: complete transfers", "uploads: with wrong bytes"), results.missed());
  }
}
