package coffer.node.backup.place;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.config.StartException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Backups in a store that is short of breath; a real one is in {@code BackupIT}. */
final class S3PlaceTest {
  private final Map<String, byte[]> objects = new TreeMap<>();
  private final AtomicInteger requests = new AtomicInteger();
  private HttpServer server;
  private S3Place place;

  S3PlaceTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    place = place("s3://bucket/pre/fix");
  }

  @BeforeEach
  void start() {
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    place.close();
    server.stop(0);
  }

  private S3Place place(String name) {
    return new S3Place(
        name,
        Map.of(
            "AWS_ACCESS_KEY_ID",
            "id",
            "AWS_SECRET_ACCESS_KEY",
            "secret",
            "AWS_ENDPOINT_URL",
            "http://127.0.0.1:" + server.getAddress().getPort()));
  }

  /** Refuses every second request. */
  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var body = exchange.getRequestBody().readAllBytes();
      var path = exchange.getRequestURI().getPath();
      if (requests.incrementAndGet() % 2 == 1) {
        exchange.sendResponseHeaders(503, -1);
        return;
      }
      switch (exchange.getRequestMethod()) {
        case "PUT" -> {
          objects.put(path, body);
          exchange.sendResponseHeaders(200, -1);
        }
        case "GET" -> {
          var found = objects.get(path);
          if (found == null) {
            exchange.sendResponseHeaders(404, -1);
          } else {
            exchange.getResponseHeaders().add("content-range", "bytes 0-0/" + found.length);
            exchange.sendResponseHeaders(206, found.length);
            exchange.getResponseBody().write(found);
          }
        }
        default -> {
          var refusal = "<Error><Code>AccessDenied</Code></Error>".getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(403, refusal.length);
          exchange.getResponseBody().write(refusal);
        }
      }
    }
  }

  @Test
  void requestsAreRepeatedWhileStoreIsBusy() throws Exception {
    var content = new byte[1000];
    Arrays.fill(content, (byte) 7);
    place.write("a/b", content);
    assertEquals(1, objects.size());
    assertArrayEquals(content, objects.get("/bucket/pre/fix/a/b"));
    try (var in = place.read("a/b")) {
      assertArrayEquals(content, in.readAllBytes());
    }
  }

  @Test
  void missingFilesAndRefusalsAreReported() {
    assertThrows(FileNotFoundException.class, () -> place.read("none"));
    var refused = assertThrows(IOException.class, () -> place.delete("a"));
    assertEquals(true, String.valueOf(refused.getMessage()).endsWith("403 AccessDenied "));
  }

  @Test
  void bucketAndCredentialsAreRequired() {
    assertThrows(StartException.class, () -> place("s3:///x"));
    assertThrows(StartException.class, () -> new S3Place("s3://bucket", Map.of()));
  }
}
