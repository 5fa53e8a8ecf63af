package coffer.node.config.seal;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/**
 * The calls {@code encrypt} and {@code decrypt} of Vault's transit engine, and the renewal of a
 * token, on loopback, with the answers of OpenBao. It has the keys {@code coffer} and {@code
 * other}, and "encrypts" by naming the key and its version.
 */
final class FakeTransit implements AutoCloseable {
  static final String TOKEN = "s.token-of-the-tests";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpServer server;
  private final boolean tls;
  volatile boolean sealed;
  volatile int version = 1;
  volatile int minDecryptionVersion = 1;

  /** Whether the key is deleted. To encrypt creates it again. */
  volatile boolean deleted;

  /** Where this node redirects to, as a standby does. */
  volatile Optional<String> active = Optional.empty();

  /** The status of the answers to renewals, and their number. */
  volatile int renewalStatus = 200;

  final AtomicInteger renewals = new AtomicInteger();

  private FakeTransit(HttpServer server, boolean tls) {
    this.server = server;
    this.tls = tls;
    server.createContext("/", this::handle);
    server.start();
  }

  static FakeTransit start(Optional<SSLContext> tls) throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    if (tls.isEmpty()) {
      return new FakeTransit(HttpServer.create(address, 0), false);
    }
    var server = HttpsServer.create(address, 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls.get()));
    return new FakeTransit(server, true);
  }

  URI url() {
    return URI.create((tls ? "https" : "http") + "://127.0.0.1:" + server.getAddress().getPort());
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      var path = List.of(exchange.getRequestURI().getPath().split("/"));
      var request = JSON.readTree(exchange.getRequestBody());
      if (sealed) {
        answer(exchange, 503, error("Vault is sealed"));
      } else if (active.isPresent()) {
        exchange.getResponseHeaders().set("Location", active.get() + exchange.getRequestURI());
        exchange.sendResponseHeaders(307, -1);
      } else if (!TOKEN.equals(exchange.getRequestHeaders().getFirst("X-Vault-Token"))) {
        answer(exchange, 403, error("permission denied"));
      } else if (path.getLast().equals("renew-self")) {
        renewals.incrementAndGet();
        answer(
            exchange,
            renewalStatus,
            renewalStatus == 200
                ? Map.of("auth", Map.of("lease_duration", 86_400))
                : error("not renewed"));
      } else if (path.size() != 5 || !path.get(2).equals("transit")) {
        answer(
            exchange, 404, error("no handler for route \"" + path + "\". route entry not found."));
      } else if (path.get(3).equals("encrypt")) {
        deleted = false;
        var ciphertext = path.get(4) + ":v" + version + ":" + request.path("plaintext").asText();
        answer(exchange, 200, Map.of("data", Map.of("ciphertext", ciphertext)));
      } else if (deleted) {
        answer(exchange, 400, error("encryption key not found"));
      } else if (!request.path("ciphertext").asText().startsWith(path.get(4) + ":")) {
        answer(exchange, 400, error("cipher: message authentication failed"));
      } else {
        var parts = request.path("ciphertext").asText().split(":", -1);
        if (Integer.parseInt(parts[1].substring(1)) < minDecryptionVersion) {
          answer(
              exchange,
              400,
              error("ciphertext or signature version is disallowed by policy (too old)"));
        } else {
          answer(exchange, 200, Map.of("data", Map.of("plaintext", parts[2])));
        }
      }
    }
  }

  private static Map<String, Object> error(String text) {
    return Map.of("errors", List.of(text));
  }

  private static void answer(HttpExchange exchange, int status, Map<String, ?> body)
      throws IOException {
    var bytes = JSON.writeValueAsBytes(body);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
