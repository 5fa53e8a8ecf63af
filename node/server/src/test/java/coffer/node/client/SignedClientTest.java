package coffer.node.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SignedClientTest {
  private final Set<Integer> clientPorts = ConcurrentHashMap.newKeySet();
  private final HttpServer server;
  private final SignedClient client;

  /** The server answers with the status in the path, and returns the header {@code echo}. */
  SignedClientTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          clientPorts.add(exchange.getRemoteAddress().getPort());
          exchange
              .getResponseHeaders()
              .add("echo", "" + exchange.getRequestHeaders().getFirst("echo"));
          if (exchange.getRequestMethod().equals("PUT")) {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
            return;
          }
          exchange.getResponseHeaders().add("location", "/200");
          exchange.sendResponseHeaders(
              Integer.parseInt(exchange.getRequestURI().getPath().substring(1)), 100);
          try (var body = exchange.getResponseBody()) {
            body.write(new byte[100]);
          }
        });
    server.start();
    var url = "http://127.0.0.1:" + server.getAddress().getPort();
    client =
        SignedClient.of(
            S3Access.of(
                Map.of(
                    "AWS_ENDPOINT_URL",
                    url,
                    "AWS_ACCESS_KEY_ID",
                    "a",
                    "AWS_SECRET_ACCESS_KEY",
                    "b")));
  }

  @AfterEach
  void stop() {
    client.close();
    server.stop(0);
  }

  @Test
  void answersOfKnownLengthKeepTheirConnection() throws IOException {
    for (int round = 0; round < 3; round++) {
      try (var download = client.download("/200", Map.of(), Map.of())) {
        assertEquals(100, download.body().readNBytes(new byte[100], 0, 100));
      }
      client.send("PUT", "/200", Map.of());
    }
    assertEquals(1, clientPorts.size());
  }

  @Test
  void headersKeepTheirText() {
    var answer = client.send("GET", "/200", Map.of(), Map.of("echo", "café €1"), new byte[0]);
    assertEquals(Optional.of("café €1"), answer.header("echo"));
  }

  @Test
  void onlyAwsHasAHostForEachRegion() {
    for (var host : List.of("s3", "s3.us-east-2", "s3-us-west-1")) {
      assertEquals(
          URI.create("https://s3.eu-west-3.amazonaws.com"),
          SignedClient.inRegion(URI.create("https://" + host + ".amazonaws.com"), "eu-west-3"));
    }
    var other = URI.create("https://s3.amazonaws.com.example.org");
    assertEquals(other, SignedClient.inRegion(other, "eu-west-3"));
    var odd = new Answer(301, Map.of("x-amz-bucket-region", "example.org/"), new byte[0]);
    assertEquals(Optional.empty(), RemoteFailure.refused(odd).region());
  }

  @Test
  void redirectIsNotFollowed() {
    var failure = assertThrows(RemoteFailure.class, () -> client.send("GET", "/307", Map.of()));
    assertEquals(307, failure.status());
    assertFalse(failure.isPassing());
  }
}
