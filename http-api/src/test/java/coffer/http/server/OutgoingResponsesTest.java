package coffer.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.server.socket.Acceptor;
import coffer.http.server.socket.SocketSelector;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests over real sockets of when a response ends, and of the bytes that are reported for it. */
@Timeout(60)
final class OutgoingResponsesTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("outgoing-responses-test");

  private static final HttpServer.Settings SETTINGS =
      new HttpServer.Settings("127.0.0.1", 0, List.of(), Optional.empty(), TrustedProxies.NONE);

  /** More than the kernel holds for a connection. */
  private static final int MUCH = 24 << 20;

  private final BlockingQueue<Long> reported = new LinkedBlockingQueue<>();
  private HttpServer.Bound server;

  @BeforeEach
  void bind() throws Exception {

    server =
        HttpServer.bind(
                SYSTEM,
                SETTINGS,
                request -> request.entity().collect(10).thenApply(_ -> answer(request)),
                Optional.of(exchange -> reported.add(exchange.bytesSent())))
            .toCompletableFuture()
            .get();
  }

  @AfterEach
  void unbind() throws Exception {
    server.terminate(Duration.ZERO).toCompletableFuture().get();
  }

  @AfterAll
  static void terminate() {
    SYSTEM.terminate();
  }

  /** The bucket names the kind of content, and the key its length. */
  private static S3Response answer(S3Request request) {
    var content = new byte[Integer.parseInt(request.key().orElseThrow())];
    var whole = ByteString.fromArrayUnsafe(content);
    var pieces = Source.from(List.of(whole.take(1), whole.drop(1)));
    var document = S3Response.xml(200, content);
    return switch (request.bucket().orElseThrow()) {
      case "streamed" -> document.with(new S3Response.Streamed(content.length, pieces));
      case "chunked" -> document.with(new S3Response.Chunked(pieces));
      case "feed" -> S3Response.empty(200).with(new S3Response.Chunked(Source.never()));
      default -> document;
    };
  }

  private RawClient begin(String kind, int length) throws IOException {
    var client = new RawClient(server.port());
    client
        .send("GET /%s/%d HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".formatted(kind, length))
        .readHead();
    return client;
  }

  @ParameterizedTest
  @ValueSource(strings = {"whole", "streamed", "chunked"})
  void eachResponseOfAConnectionReportsItsOwnBytes(String kind) throws Exception {
    try (var client = new RawClient(server.port())) {
      client
          .send(
              "PUT /"
                  + kind
                  + "/7 HTTP/1.1\r\n"
                  + "Host: 127.0.0.1\r\n"
                  + "Expect: 100-continue\r\n"
                  + "Content-Length: 1\r\n\r\n")
          .readHead();
      client.send("x");
      for (var line :
          List.of(
              "GET /*/0 HTTP/1.1",
              "HEAD /*/9 HTTP/1.1",
              "GET /*/900000 HTTP/1.1",
              "GET /*/5 HTTP/1.0")) {
        client.send(line.replace("*", kind) + "\r\nHost: 127.0.0.1\r\n\r\n");
      }
      client.readAll();
    }
    for (long expected : new long[] {7, 0, 0, 900_000, 5}) {
      assertEquals(expected, reported.take());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"whole", "streamed", "chunked"})
  void responseThatIsCutOffReportsOnlyWhatWasSent(String kind) throws Exception {
    long before = Traffic.of(SYSTEM).sent();
    try (var _ = begin(kind, MUCH)) {
      assertNull(reported.poll(100, TimeUnit.MILLISECONDS));
    }
    assertTrue(reported.take() < MUCH / 2);
    assertTrue(Traffic.of(SYSTEM).sent() - before < MUCH / 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"whole", "streamed", "chunked"})
  void stopWaitsForADownloadButNotForFeedsOrIdleConnections(String kind) throws Exception {
    try (var download = begin(kind, MUCH);
        var feed = begin("feed", 0);
        var idle = begin("whole", 0)) {
      var stopped = server.terminate(Duration.ofHours(1)).toCompletableFuture();
      assertEquals("", idle.readAll());
      assertThrows(SocketException.class, feed::readAll);
      assertFalse(stopped.isDone());
      assertEquals(MUCH, download.readAll().chars().filter(next -> next == 0).count());
      stopped.get();
    }
  }

  @Test
  void stopWaitsForTheFirstRequestOfANewConnection() throws Exception {
    try (var fresh = new RawClient(server.port());
        var used = begin("whole", 0)) {
      server.terminate(Duration.ofHours(1));
      assertEquals("", used.readAll());
      var answer = fresh.send("GET /whole/1 HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n").readAll();
      assertTrue(answer.startsWith("HTTP/1.1 200 "), answer);
    }
  }

  @Test
  void stopCutsAStalledDownloadOffAtTheDeadline() throws Exception {
    try (var download = begin("streamed", MUCH)) {
      server.terminate(Duration.ofMillis(100)).toCompletableFuture().get();
      assertThrows(SocketException.class, download::readAll);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Content-Length: 100000\r\n\r\nx", "Transfer-Encoding: chunked\r\n\r\n1\r\nx\r\n"})
  void stalledUploadGetsRequestTimeout(String begun) throws Exception {
    // A server that does not ask for the body within the idle time resets the connection. On a busy
    // machine, loading the classes for a first upload can take longer than the short time below.
    var whole = "Connection: close\r\nContent-Length: 100000\r\n\r\n" + "x".repeat(100_000);
    var accepted = upload(whole, Duration.ofMinutes(2));
    assertTrue(accepted.startsWith("HTTP/1.1 200"), accepted);

    var refused = upload(begun, Duration.ofSeconds(2));
    assertTrue(refused.contains("<Code>RequestTimeout</Code>"), refused);
  }

  /** Sends the last headers and the body to a server of its own, and returns its whole answer. */
  private static String upload(String rest, Duration idleTime) throws Exception {
    var http = LimitedHttp.of(SYSTEM);
    var exchange =
        new Exchange(
            SYSTEM,
            SETTINGS,
            http.connections(),
            request -> request.entity().bytes().run(SYSTEM).thenApply(_ -> S3Response.empty(200)),
            Optional.empty());
    var layers =
        new ConnectionLayers(
            http, Optional.empty(), (ServerSettings) WireSettings.of(SYSTEM), exchange::handle);
    var limits = new Acceptor.Limits(1, 1, 1, Duration.ofSeconds(7), idleTime);
    try (var turns = Executors.newSingleThreadExecutor();
        var selector = SocketSelector.start(turns)) {
      var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
      try (var client =
          new RawClient(
              Acceptor.bind(selector, address, limits, SYSTEM.getDispatcher(), layers).port())) {
        return client.send("PUT /b/k HTTP/1.1\r\nHost: 127.0.0.1\r\n" + rest).readAll();
      }
    }
  }
}
