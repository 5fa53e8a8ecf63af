package coffer.node.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.node.client.copy.CopyHeaders;
import coffer.node.runtime.pace.Throttle;
import coffer.outbound.TargetNetwork;
import coffer.store.event.Bound;
import coffer.store.event.Site;
import coffer.store.replication.Revision;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A store that is no Coffer, with one key. The last write is its latest version. */
final class PlainStore implements AutoCloseable {
  static final String MARKER = "marker";

  /** The bodies of the versions, oldest first. */
  final List<String> versions = new CopyOnWriteArrayList<>();

  /** The status and the code, with a space between, of the next writes, which fail. */
  final Queue<String> errors = new ConcurrentLinkedQueue<>();

  /** The revision that each write has named, or {@code none}. */
  final List<String> revisions = new CopyOnWriteArrayList<>();

  /** The id of each version whose tags were set. An id is the index in {@link #versions}. */
  final List<String> tagged = new CopyOnWriteArrayList<>();

  /** If not, it ignores the request for it. */
  volatile boolean encrypts = true;

  volatile boolean hasVersioning = true;

  /** What a listing with metadata has more than one without. */
  volatile int metadataBytes;

  final AtomicInteger writesWithoutId = new AtomicInteger();

  private final HttpServer server;

  PlainStore() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  Link link(boolean requiresEncryption) {
    var url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    var site =
        new Site(
            "far",
            url,
            "us-east-1",
            "AKID",
            new byte[0],
            null,
            0,
            List.of(),
            Bound.USUAL,
            requiresEncryption,
            Map.of());
    return new Link(site, "secret", TargetNetwork.OPEN, Throttle.NONE, _ -> false);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      if (exchange.getRequestMethod().equals("PUT")) {
        revisions.addAll(
            exchange.getRequestHeaders().getOrDefault(Revision.HEADER, List.of("none")));
      }
      var query = String.valueOf(exchange.getRequestURI().getQuery());
      if (encrypts && exchange.getRequestHeaders().containsKey(CopyHeaders.ENCRYPTION)) {
        exchange.getResponseHeaders().add(CopyHeaders.ENCRYPTION, "AES256");
      }
      if (query.contains("versions")) {
        var padding = " ".repeat(query.contains("metadata") ? metadataBytes : 0);
        answer(
            exchange,
            200,
            "<ListVersionsResult><IsTruncated>false</IsTruncated></ListVersionsResult>" + padding);
      } else if (query.contains("import") && query.contains("prefix")) {
        answer(
            exchange,
            200,
            "<ListImportedVersionsResult><IsTruncated>false</IsTruncated></ListImportedVersionsResult>");
      } else if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.sendResponseHeaders(200, -1);
      } else if (exchange.getRequestMethod().equals("GET")) {
        answer(
            exchange,
            200,
            "<VersioningConfiguration><Status>%s</Status></VersioningConfiguration>"
                .formatted(hasVersioning ? "Enabled" : "Suspended"));
      } else if (query.contains("upload")) {
        answer(exchange, 200, "<UploadId>1</UploadId>");
      } else if (query.startsWith("tagging")) {
        tagged.add(query.substring(query.lastIndexOf('=') + 1));
        exchange.sendResponseHeaders(200, -1);
      } else if (!errors.isEmpty()) {
        var error = errors.remove().split(" ", -1);
        answer(
            exchange, Integer.parseInt(error[0]), "<Error><Code>" + error[1] + "</Code></Error>");
      } else if (exchange.getRequestMethod().equals("PUT")) {
        if (hasVersioning && writesWithoutId.getAndDecrement() <= 0) {
          exchange.getResponseHeaders().add("x-amz-version-id", "" + versions.size());
        }
        versions.add(body);
        exchange.getResponseHeaders().add("ETag", "e");
        exchange.sendResponseHeaders(200, -1);
      } else {
        versions.add(MARKER);
        exchange.sendResponseHeaders(204, -1);
      }
    }
  }

  private static void answer(HttpExchange exchange, int status, String xml) throws IOException {
    exchange.sendResponseHeaders(status, xml.length());
    exchange.getResponseBody().write(xml.getBytes(UTF_8));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
