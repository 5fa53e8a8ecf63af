package coffer.node.backup.place;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.client.S3Access;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The ways in which S3 fails, against a store that insists on checksums, as with Object Lock. */
final class S3FaultsTest {
  private static final String FILE = "/store/bucket/packs/a";
  private static final byte[] LONG = new byte[S3Uploads.PART_BYTES + 1000];

  static {
    new Random(1).nextBytes(LONG);
  }

  private final Map<String, byte[]> objects = new ConcurrentHashMap<>();
  private final Map<String, byte[]> parts = new ConcurrentSkipListMap<>();
  private final HttpServer server;
  private final S3Place place;
  private final AtomicInteger faults = new AtomicInteger();
  private volatile Predicate<String> faulty = request -> false;
  private volatile Answer fault = exchange -> {};

  @FunctionalInterface
  private interface Answer {
    void to(HttpExchange exchange) throws IOException;
  }

  S3FaultsTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    var environment =
        Map.of(
            "AWS_ACCESS_KEY_ID", "id",
            "AWS_SECRET_ACCESS_KEY", "secret",
            "AWS_REGION", "us-east-1",
            "AWS_ENDPOINT_URL", "http://127.0.0.1:" + server.getAddress().getPort() + "/store");
    var hasty = new S3Clients.Patience(Duration.ofSeconds(2), Duration.ofMillis(1));
    place = new S3Place("s3://bucket", S3Access.of(environment), hasty);
  }

  @AfterEach
  void stop() {
    place.close();
    server.stop(0);
  }

  private void fail(int times, String request, Answer answer) {
    faults.set(times);
    faulty = seen -> seen.matches(request);
    fault = answer;
  }

  private void answer(HttpExchange exchange) throws IOException {
    var body = exchange.getRequestBody().readAllBytes();
    var path = exchange.getRequestURI().getPath();
    var query = Objects.toString(exchange.getRequestURI().getQuery(), "");
    var method = exchange.getRequestMethod();
    if (faulty.test(method + " " + query) && faults.getAndDecrement() > 0) {
      fault.to(exchange);
    } else if (method.equals("PUT") && !hasChecksum(exchange, body)) {
      refuse(exchange, 400, "InvalidRequest");
    } else if (method.equals("PUT")) {
      (query.isEmpty() ? objects : parts).put(query.isEmpty() ? path : query, body);
      exchange.getResponseHeaders().add("ETag", "\"e\"");
      send(exchange, 200, "");
    } else if (query.startsWith("uploads")) {
      send(exchange, 200, "<Result><UploadId>u</UploadId></Result>");
    } else if (method.equals("POST")) {
      complete(path);
      send(
          exchange,
          200,
          "<CompleteMultipartUploadResult><ETag>e</ETag></CompleteMultipartUploadResult>");
    } else if (method.equals("DELETE")) {
      parts.clear();
      send(exchange, 204, "");
    } else if (method.equals("HEAD") && objects.containsKey(path)) {
      exchange.getResponseHeaders().add("Content-Length", "" + LONG.length);
      send(exchange, 200, "");
    } else if (objects.containsKey(path)) {
      sendRange(exchange, objects.get(path));
    } else {
      send(exchange, 404, "");
    }
  }

  private void complete(String path) {
    var whole = new ByteArrayOutputStream();
    parts.values().forEach(whole::writeBytes);
    objects.put(path, whole.toByteArray());
  }

  private static boolean hasChecksum(HttpExchange exchange, byte[] body) {
    try {
      return Base64.getEncoder()
          .encodeToString(MessageDigest.getInstance("MD5").digest(body))
          .equals(exchange.getRequestHeaders().getFirst("Content-MD5"));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static void sendRange(HttpExchange exchange, byte[] whole) throws IOException {
    var range = exchange.getRequestHeaders().getFirst("Range").split("[=-]");
    int from = Integer.parseInt(range[1]);
    int to = Math.min(whole.length, Integer.parseInt(range[2]) + 1);
    exchange
        .getResponseHeaders()
        .add("Content-Range", "bytes " + from + "-" + (to - 1) + "/" + whole.length);
    send(exchange, 206, Arrays.copyOfRange(whole, from, to));
  }

  private static void refuse(HttpExchange exchange, int status, String code) throws IOException {
    send(exchange, status, "<Error><Code>" + code + "</Code><Message>no</Message></Error>");
  }

  private static void send(HttpExchange exchange, int status, String text) throws IOException {
    send(exchange, status, text.getBytes(StandardCharsets.UTF_8));
  }

  private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      if (body.length > 0) {
        exchange.getResponseBody().write(body);
      }
    }
  }

  private void assertStoredDespiteFault() throws IOException {
    place.write("packs/a", LONG);
    assertTrue(faults.get() <= 0, "the fault was met");
    assertArrayEquals(LONG, objects.get(FILE));
  }

  @Test
  void uploadsHaveChecksumsAndTheEndpointsPath() throws Exception {
    place.write("packs/a", LONG);
    place.write("short", new byte[3]);
    assertEquals(Set.of(FILE, "/store/bucket/short"), objects.keySet());
  }

  @Test
  void listingIsBelowTheBucketsPath() throws Exception {
    fail(
        1,
        "GET .*list-type.*",
        exchange ->
            send(
                exchange,
                200,
                "<ListBucketResult><Contents><Key>packs%s</Key><Size>7</Size></Contents></ListBucketResult>"
                    .formatted(exchange.getRequestURI().getPath())));
    assertEquals(Map.of("packs/store/bucket/", 7L), place.list("packs"));
  }

  @Test
  void slowUploadIsRepeated() throws Exception {
    fail(1, "PUT .*partNumber.*", exchange -> refuse(exchange, 400, "RequestTimeout"));
    assertStoredDespiteFault();
  }

  @Test
  void errorAfterStatus200IsRepeated() throws Exception {
    fail(1, "POST uploadId.*", exchange -> refuse(exchange, 200, "InternalError"));
    assertStoredDespiteFault();
  }

  @Test
  void emptyAnswerIsNoSuccess() throws Exception {
    fail(1, "POST uploadId.*", exchange -> send(exchange, 200, ""));
    assertStoredDespiteFault();
    fail(99, "POST uploadId.*", exchange -> send(exchange, 200, ""));
    assertThrows(IOException.class, () -> place.write("packs/b", LONG));
    assertEquals(Map.of(), parts);
    fail(99, "GET .*list-type.*", exchange -> send(exchange, 200, ""));
    assertThrows(IOException.class, () -> place.list("packs"));
  }

  /** What S3 sends to keep the connection open, and then nothing. */
  @Test
  void answerOfSpacesIsNoSuccess() throws Exception {
    var begun = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n   ";
    fail(1, "POST uploadId.*", exchange -> send(exchange, 200, begun));
    assertStoredDespiteFault();
  }

  @Test
  void completionWhoseAnswerWasLostCounts() throws Exception {
    fail(1, "POST uploadId.*", exchange -> refuse(exchange, 404, "NoSuchUpload"));
    assertThrows(IOException.class, () -> place.write("packs/a", LONG));
    fail(
        1,
        "POST uploadId.*",
        exchange -> {
          complete(FILE);
          refuse(exchange, 404, "NoSuchUpload");
        });
    assertStoredDespiteFault();
  }

  @Test
  void stalledBodyIsAskedForAgain() throws Exception {
    objects.put(FILE, LONG);
    fail(
        1,
        "GET .*",
        exchange -> {
          exchange.sendResponseHeaders(206, 1000);
          exchange.getResponseBody().write(1);
          exchange.getResponseBody().flush();
        });
    try (var in = place.read("packs/a")) {
      assertArrayEquals(LONG, in.readAllBytes());
    }
  }

  @Test
  void outageIsNoDamage() throws Exception {
    PlaceFiles.requireDamage(assertThrows(IOException.class, () -> place.read("none")));
    fail(99, "GET .*", HttpExchange::close);
    var outage = assertThrows(IOException.class, () -> place.read("packs/a"));
    assertThrows(IOException.class, () -> PlaceFiles.requireDamage(outage));
    assertFalse(String.valueOf(outage.getMessage()).contains("Exception"), outage.getMessage());
  }
}
