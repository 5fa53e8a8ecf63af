package coffer.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.policy.Principal;
import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.event.Logging;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests over real sockets that requests arrive unmodified. Pinned to Pekko HTTP 1.4.2. */
class HttpServerTest {
  private static ActorSystem system;

  private final BlockingQueue<S3Request> seen = new LinkedBlockingQueue<>();
  private volatile Function<S3Request, CompletionStage<S3Response>> handler =
      request -> CompletableFuture.completedFuture(S3Response.empty(200));
  private HttpServer.Bound server;

  @BeforeAll
  static void startSystem() {
    system = ActorSystem.create("http-server-test");
  }

  @AfterAll
  static void stopSystem() throws Exception {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(10, TimeUnit.SECONDS);
  }

  @BeforeEach
  void bind() throws Exception {
    var settings =
        new HttpServer.Settings(
            "127.0.0.1", 0, List.of("s3.test"), Optional.empty(), TrustedProxies.NONE);
    server =
        HttpServer.bind(
                system,
                settings,
                request -> {
                  seen.add(request);
                  return handler.apply(request);
                },
                Optional.empty())
            .toCompletableFuture()
            .get(10, TimeUnit.SECONDS);
  }

  @AfterEach
  void terminate() throws Exception {
    server.terminate(Duration.ofSeconds(1)).toCompletableFuture().get(10, TimeUnit.SECONDS);
  }

  @Test
  void onlyTheFirstRequestHasWaitedForItsConnection() throws Exception {
    var waited = new LinkedBlockingQueue<Boolean>();
    handler =
        request -> {
          waited.add(request.connection().queuedNanos() > 0);
          return CompletableFuture.completedFuture(S3Response.empty(200));
        };
    try (var client = new RawClient(server.port())) {
      for (int sent = 0; sent < 2; sent++) {
        client.send("GET /b/k HTTP/1.1\r\nHost: s3.test\r\n\r\n").readHead();
      }
    }
    assertEquals(List.of(true, false), List.copyOf(waited));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "text/html; charset=utf-8",
        "Application/JSON",
        "application/x-www-form-urlencoded; charset=utf-8",
        "text/plain;  x=\"y\"",
        "foo",
        "multipart/form-data; boundary=abc",
        "Multipart/Related;type=\"a\";boundary=\"b\"",
      })
  void contentTypeArrivesVerbatim(String type) throws Exception {
    var answer = exchange("PUT /b/k HTTP/1.1\r\nContent-Type: " + type + "\r\n", "x");
    assertEquals(List.of(type), request().headers().all("content-type"));
    assertTrue(answer.startsWith("HTTP/1.1 200 "), answer);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "text/html; charset=utf-8;x=\"y\"",
        "Image/PNG",
        "multipart/mixed; a=b",
        "Multipart/Mixed",
        "foo",
        "image/*",
        "*/*"
      })
  void contentTypeIsSentVerbatim(String type) throws Exception {
    handler =
        request ->
            done(
                new S3Response(
                    200, Map.of("Content-Type", type), new S3Response.Whole(new byte[] {1})));
    var answer = exchange("GET /b/k HTTP/1.1\r\n", "");
    assertTrue(answer.contains("\r\nContent-Type: " + type + "\r\n"), answer);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"../x", "/", "//", "a//b", "./x", "a/../../x", "..", "a+b", "a|b{c}^", "a:b@c"})
  void pathsArriveVerbatim(String key) throws Exception {
    exchange("GET /b/" + key + " HTTP/1.1\r\n", "");
    var request = request();
    assertEquals("/b/" + key, request.rawPath());
    assertEquals(Optional.of("b"), request.bucket());
    assertEquals(Optional.of(key), request.key());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Content-Length: 900000\r\n\r\nabc", "Transfer-Encoding: chunked\r\n\r\n9\r\nabc"})
  void brokenConnectionIsIncompleteBody(String rest) throws Exception {
    var failure = new CompletableFuture<Throwable>();
    handler =
        request ->
            request
                .entity()
                .collect(900_000)
                .handle(
                    (_, failed) -> {
                      failure.complete(failed);
                      return S3Response.empty(400);
                    });
    try (var client = new RawClient(server.port())) {
      client.send("POST / HTTP/1.1\r\nHost: s3.test\r\n" + rest);
      request();
    }
    assertEquals(
        S3Error.IncompleteBody, S3Errors.forClient(failure.get(10, TimeUnit.SECONDS)).error());
  }

  @Test
  void escapesAreDecodedOnce() throws Exception {
    exchange("GET /b/%2e%2e%2Fx%252F%C3%A9%00?a%26=b+c&acl HTTP/1.1\r\n", "");
    var request = request();
    assertEquals("/b/%2e%2e%2Fx%252F%C3%A9%00", request.rawPath());
    assertEquals("a%26=b+c&acl", request.rawQuery());
    assertEquals(Optional.of("../x%2Fé\0"), request.key());
    assertEquals(Optional.of("b c"), request.query().first("a&"));
    assertEquals(Optional.of(""), request.query().first("acl"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          127.0.0.1:9000 | Accept: */*                           | true  | true
          b.s3.localhost | Accept: */*                           | true  | true
          [::1]:9000     | Accept: */*                           | true  | true
          s3.example.org | Accept: */*                           | true  | false
          localhost      | X-Forwarded-Proto: https              | true  | false
          localhost      | Forwarded: for=192.0.2.7;proto=https  | true  | false
          localhost      | X-Forwarded-Proto: http               | false | false
          localhost      | Forwarded: for=192.0.2.7              | false | false
          localhost      | X-Forwarded-For: 192.0.2.7            | false | false
          localhost      | X-Real-IP: 192.0.2.7                  | false | false
          localhost      | Via: 1.1 proxy                        | false | false
          """)
  void localProxyThatIsNotListedLendsNoTrust(
      String host, String header, boolean confidential, boolean local) throws Exception {
    try (var client = new RawClient(server.port())) {
      client.send("GET /b/k HTTP/1.1\r\nHost: " + host + "\r\n" + header + "\r\n\r\n").readHead();
    }
    var request = request();
    assertEquals(confidential, request.isConfidential());
    assertEquals(local, request.isFromThisMachine());
  }

  @Test
  void headersArriveAsSent() throws Exception {
    exchange(
        "PUT / HTTP/1.1\r\nIf-Match: \"a\",\"b\"\r\nRange: bytes=-0\r\nExpires: never\r\n"
            + "User-Agent: x/1 (y;z)\r\nx-amz-meta-A: one\r\nX-Amz-Meta-a: two\r\n"
            + "Raw-Request-URI: /other\r\nRemote-Address: 203.0.113.5\r\n"
            + "X-Forwarded-For: 203.0.113.5\r\nX-Real-Ip: 203.0.113.5\r\n",
        "12345");
    var request = request();
    assertEquals(Optional.of("\"a\",\"b\""), request.headers().first("if-match"));
    assertEquals(Optional.of("bytes=-0"), request.headers().first("range"));
    assertEquals(Optional.of("never"), request.headers().first("expires"));
    assertEquals(Optional.of("x/1 (y;z)"), request.headers().first("user-agent"));
    assertEquals(List.of("one", "two"), request.headers().all("x-amz-meta-a"));
    assertEquals(Optional.of("5"), request.headers().first("content-length"));
    assertEquals(OptionalLong.of(5), request.contentLength());
    assertEquals("/", request.rawPath());
    assertEquals("127.0.0.1", request.remoteAddress());
    assertTrue(request.requestId().matches("[0-9A-F]{16}"));
  }

  @Test
  void virtualHostsNameTheBucket() throws Exception {
    try (var client = new RawClient(server.port())) {
      client.send("GET /k HTTP/1.1\r\nHost: b.s3.test:9000\r\nConnection: close\r\n\r\n");
      client.readAll();
    }
    var request = request();
    assertEquals(Optional.of("b"), request.bucket());
    assertEquals(Optional.of("k"), request.key());
    assertEquals(Optional.of("b.s3.test:9000"), request.headers().first("host"));
  }

  /** Some clients sign the host with capitals. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "B.S3.Test:9000",
        "b.s3.test:9000",
        "S3.TEST",
        "my_store_1:9000",
        "[::A]:80",
        "1.2.3.4.s3.test."
      })
  void hostKeepsCapitalization(String host) throws Exception {
    try (var client = new RawClient(server.port())) {
      for (var body : List.of("", "hello")) {
        client.send(
            "PUT /k HTTP/1.1\r\nX-Coffer-Original-Case: other\r\nHost: "
                + host
                + "\r\nContent-Length: "
                + body.length()
                + "\r\n\r\n"
                + body);
        assertTrue(client.readHead().startsWith("HTTP/1.1 200"));
        var headers = request().headers();
        assertEquals(List.of(host), headers.all("host"));
        assertFalse(headers.has("x-coffer-original-case"));
      }
    }
  }

  @Test
  void continueIsSentWhenBodyIsPulled() throws Exception {
    var proceed = new CompletableFuture<Void>();
    handler =
        request ->
            proceed
                .thenCompose(go -> request.entity().collect(3))
                .thenApply(body -> S3Response.xml(200, body).with("x-body", "read"));
    try (var client = new RawClient(server.port())) {
      client.send(
          "PUT /b/k HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 3\r\n"
              + "Expect: 100-continue\r\nConnection: close\r\n\r\n");
      request();
      assertTrue(client.isSilent(100));
      proceed.complete(null);
      assertTrue(client.readHead().startsWith("HTTP/1.1 100 "));
      var answer = client.send("abc").readAll();
      assertTrue(answer.startsWith("HTTP/1.1 200 ") && answer.endsWith("abc"), answer);
    }
  }

  @Test
  void expectContinueWithEmptyBodyClosesConnection() throws Exception {
    handler = request -> CompletableFuture.completedFuture(S3Response.empty(200));
    try (var client = new RawClient(server.port())) {
      client.send(
          "PUT /b/k HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 0\r\n"
              + "Expect: 100-continue\r\n\r\n");
      var answer = client.readAll();
      assertTrue(answer.startsWith("HTTP/1.1 200 "), answer);
      assertTrue(answer.contains("\r\nConnection: close\r\n"), answer);
    }
  }

  @Test
  void earlyErrorReplacesContinue() throws Exception {
    handler = request -> refuse();
    try (var client = new RawClient(server.port())) {
      client.send(
          "PUT /b/k HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 3\r\n"
              + "Expect: 100-continue\r\n\r\n");
      assertRefused(client.readAll());
    }
  }

  @Test
  void earlyErrorReachesSendingClient() throws Exception {
    handler = request -> refuse();
    var body = "x".repeat(4_000_000);
    try (var client = new RawClient(server.port())) {
      client.send(
          "PUT /b/k HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 4000000\r\n"
              + "Connection: close\r\n\r\n"
              + body);
      assertRefused(client.readAll());
    }
  }

  @Test
  void onlyAFewRefusedUploadsAreReadAndAllGetTheirError() throws Exception {
    handler = request -> refuse();
    var head = "PUT /b/k HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 100000\r\n\r\n";
    var clients = new ArrayList<RawClient>();
    try (var readers = Executors.newVirtualThreadPerTaskExecutor()) {
      var answers = new ExecutorCompletionService<String>(readers);
      while (clients.size() <= Exchange.DRAINS_MAX) {
        clients.add(new RawClient(server.port()).send(head));
        answers.submit(clients.getLast()::readHead);
      }
      var early = answers.take().get();
      assertTrue(early.startsWith("HTTP/1.1 403 ") && early.contains("Connection: close"), early);
      for (var client : clients) {
        client.send("x".repeat(100_000));
      }
      for (int drained = 0; drained < Exchange.DRAINS_MAX; drained++) {
        var late = answers.take().get();
        assertTrue(late.startsWith("HTTP/1.1 403 ") && !late.contains("Connection: close"), late);
      }
    } finally {
      for (var client : clients) {
        client.close();
      }
    }
  }

  @Test
  @Timeout(30)
  void shutdownWaitsForTheRestOfAShortBody() throws Exception {
    handler = request -> request.entity().bytes().run(system).thenApply(_ -> S3Response.empty(200));
    var begun = "PUT /b/k HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 2\r\n\r\na";
    var traffic = Traffic.of(system);
    long expected = traffic.received() + begun.length();
    try (var client = new RawClient(server.port()).send(begun)) {
      while (traffic.received() < expected) {
        Thread.sleep(5);
      }
      server.terminate(Duration.ofSeconds(20));
      assertEquals("PUT", request().method());
      var answer = client.send("b").readAll();
      assertTrue(answer.startsWith("HTTP/1.1 200 "), answer);
    }
  }

  @Test
  void errorDuringBodyReachesClient() throws Exception {
    handler =
        request ->
            request
                .entity()
                .bytes()
                .<ByteString>map(
                    bytes -> {
                      throw new S3Exception(S3Error.AccessDenied);
                    })
                .runForeach(bytes -> {}, system)
                .thenApply(read -> S3Response.empty(200));
    try (var client = new RawClient(server.port())) {
      client.send(
          "PUT /b/k HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 4000000\r\n"
              + "Connection: close\r\n\r\n"
              + "x".repeat(4_000_000));
      assertRefused(client.readAll());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PUT / HTTP/1.1\r\nHost: h\r\nContent-Length: 3\r\nTransfer-Encoding: chunked\r\n\r\n",
        "PUT / HTTP/1.1\r\nHost: h\r\nContent-Length: 3\r\nContent-Length: 4\r\n\r\nabc",
        "PUT / HTTP/1.1\r\nHost: h\r\nContent-Length: -3\r\n\r\nabc",
        "PUT / HTTP/1.1\r\nHost: h\r\nContent-Length: +3\r\n\r\nabc",
        "GET /b/%zz HTTP/1.1\r\nHost: h\r\n\r\n",
        "GET /b/% HTTP/1.1\r\nHost: h\r\n\r\n",
        "GET http://other/b/k HTTP/1.1\r\nHost: h\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\r\nHost: b\r\n\r\n",
        "GET / HTTP/1.1\r\n\r\n",
        "GET / HTTP/1.0\r\nHost: a/b\r\n\r\n",
        "PUT / HTTP/1.0\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
        "BREW / HTTP/1.1\r\nHost: h\r\n\r\n",
        "GET nonsense HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n",
      })
  void malformedHttpIsRejectedWithXml(String bytes) throws Exception {
    try (var client = new RawClient(server.port())) {
      var answer = client.send(bytes).readAll();
      assertTrue(answer.startsWith("HTTP/1.1 4"), answer);
      assertTrue(answer.contains("<Error><Code>"), answer);
    }
    assertTrue(seen.isEmpty());
  }

  @Test
  void absoluteTargetOfTheSameHostIsServed() throws Exception {
    exchange("GET http://127.0.0.1/b/k?a=1 HTTP/1.1\r\n", "");
    assertEquals(
        List.of("/b/k?a=1"),
        seen.stream().map(one -> one.rawPath() + "?" + one.rawQuery()).toList());
  }

  @Test
  void invalidUtf8EscapesAreRejected() throws Exception {
    var answer = exchange("GET /b/%FF HTTP/1.1\r\n", "");
    assertTrue(answer.contains("<Code>InvalidURI</Code>"), answer);
    assertTrue(exchange("GET /b/%C0%80 HTTP/1.1\r\n", "").contains("<Code>InvalidURI</Code>"));
  }

  @Test
  void keyLengthIsLimited() throws Exception {
    exchange("GET /b/" + "%C3%A9".repeat(512) + " HTTP/1.1\r\n", "");
    assertEquals(Optional.of("é".repeat(512)), request().key());
    var answer = exchange("GET /b/a" + "%C3%A9".repeat(512) + " HTTP/1.1\r\n", "");
    assertTrue(answer.contains("<Code>KeyTooLongError</Code>"), answer);
  }

  @Test
  void targetAndHeaderLengthsAreLimited() throws Exception {
    var allowed = exchange("GET /?" + "a".repeat(15_000) + " HTTP/1.1\r\n", "");
    assertTrue(allowed.startsWith("HTTP/1.1 200 "), allowed);
    var target = exchange("GET /?" + "a".repeat(17_000) + " HTTP/1.1\r\n", "");
    assertTrue(target.contains("<Code>InvalidURI</Code>"), target);
    var value = exchange("GET / HTTP/1.1\r\nx-amz-meta-a: " + "a".repeat(20_000) + "\r\n", "");
    assertTrue(value.contains("<Error>"), value);
  }

  @Test
  void headerCountIsLimited() throws Exception {
    var head = new StringBuilder("GET / HTTP/1.1\r\n");
    int count = WireSettings.HEADERS_MAX - 2;
    for (int number = 0; number < count; number++) {
      head.append("x-amz-meta-").append(number).append(": v\r\n");
    }
    exchange(head.toString(), "");
    assertEquals(count, request().headers().startingWith("x-amz-meta-").size());
    var answer = exchange(head + "one: more\r\n", "");
    assertTrue(answer.contains("<Code>RequestHeaderSectionTooLarge</Code>"), answer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "content-encoding|GZIP",
        "content-encoding|gzip , br,aws-chunked",
        "expect|100-Continue",
        "expect|other",
        "upgrade|h2c,websocket"
      })
  void headersThatPekkoKnowsArriveVerbatim(String name, String value) throws Exception {
    var answer = exchange("PUT /b/k HTTP/1.1\r\n" + name + ": " + value + "\r\n", "x");
    assertEquals(List.of(value), request().headers().all(name));
    assertTrue(answer.contains("HTTP/1.1 200 "), answer);
  }

  /** Bodies of these lengths take different ways to the parser. */
  @ParameterizedTest
  @ValueSource(ints = {0, 100, 20_000, 68_000, 200_000})
  void pipelinedRequestsKeepRepeatedHeadersAndBodies(int length) throws Exception {
    var body = "\nContent-Type: a/b\r\n".repeat(length / 20);
    var bodies = new LinkedBlockingQueue<String>();
    handler =
        request ->
            request
                .entity()
                .collect(length)
                .thenAccept(bytes -> bodies.add(new String(bytes, StandardCharsets.UTF_8)))
                .thenApply(_ -> S3Response.empty(200));
    var head = "PUT /b/k HTTP/1.1\r\nContent-Type: multipart/A\r\nCONTENT-TYPE:multipart/b\r\n";
    var pair =
        head
            + "Host: h\r\n\r\n"
            + head
            + "Host: h\r\nContent-Length: "
            + length
            + "\r\n\r\n"
            + body;
    exchange(pair + pair + head, "");
    assertEquals(List.of("", body, "", body, ""), List.copyOf(bodies));
    for (var request : seen) {
      assertEquals(List.of("multipart/A", "multipart/b"), request.headers().all("content-type"));
    }
  }

  /** Python's http.client sends headers in Latin-1. */
  @ParameterizedTest
  @ValueSource(strings = {"café", "année", "año", "Fuß"})
  void latin1ValueDoesNotSwallowTheNextHeader(String value) throws Exception {
    exchange("GET /b/k HTTP/1.1\r\nx-a: " + value + "\r\nx-b: next\r\n", "");
    assertEquals(List.of("next"), request().headers().all("x-b"));
  }

  @Test
  void targetAndHeadersMayHoldRawUtf8() throws Exception {
    var raw = new String("é".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    exchange("GET /b/%s?a=%s HTTP/1.1\r\nx-a: %s\r\n".formatted(raw, raw, raw), "");
    var request = request();
    assertEquals(Optional.of("é"), request.key());
    assertEquals(Optional.of("é"), request.query().first("a"));
    assertEquals(Optional.of("é"), request.headers().first("x-a"));
  }

  /** HAProxy's health checks look like this. */
  @Test
  void http10NeedsNoHost() throws Exception {
    try (var client = new RawClient(server.port())) {
      var answer = client.send("GET /-/ready HTTP/1.0\r\n\r\n").readAll();
      assertTrue(answer.startsWith("HTTP/1.1 200 "), answer);
    }
    assertFalse(request().headers().has("host"));
  }

  @Test
  void headResponseHasLengthWithoutBody() throws Exception {
    handler =
        request ->
            done(
                new S3Response(
                    200,
                    Map.of("Content-Type", "a/b", "ETag", "\"x\""),
                    new S3Response.LengthOnly(12_345)));
    var answer = exchange("HEAD /b/k HTTP/1.1\r\n", "");
    assertTrue(answer.contains("\r\nContent-Length: 12345\r\n"), answer);
    assertTrue(answer.contains("\r\nETag: \"x\"\r\n"), answer);
    assertTrue(answer.endsWith("\r\n\r\n"), answer);
  }

  @ParameterizedTest
  @CsvSource({"HEAD, 200, 1", "HEAD, 404, 1", "GET, 200, 1", "HEAD, 204, 0", "HEAD, 304, 0"})
  void lengthOfZeroIsStatedOnce(String method, int status, int times) throws Exception {
    for (var content :
        List.of(
            new S3Response.Empty(),
            new S3Response.LengthOnly(0),
            new S3Response.Whole(new byte[0]))) {
      handler = request -> done(new S3Response(status, Map.of(), content));
      var answer = exchange(method + " /b/k HTTP/1.1\r\n", "");
      assertEquals(times, answer.lines().filter("Content-Length: 0"::equals).count(), answer);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {204, 304})
  void someStatusesHaveNoBody(int status) throws Exception {
    handler = request -> done(S3Response.empty(status));
    var answer = exchange("GET /b/k HTTP/1.1\r\n", "");
    assertTrue(answer.startsWith("HTTP/1.1 " + status + " "), answer);
    assertTrue(answer.endsWith("\r\n\r\n"), answer);
    assertFalse(answer.contains("Content-Type"), answer);
  }

  @Test
  void errorResponseToHeadHasNoBody() throws Exception {
    handler = request -> refuse();
    var answer = exchange("HEAD /b/k HTTP/1.1\r\n", "");
    assertTrue(answer.startsWith("HTTP/1.1 403 "), answer);
    assertTrue(answer.endsWith("\r\n\r\n"), answer);
  }

  @Test
  void storedMetadataCannotSplitResponse() throws Exception {
    handler =
        request ->
            done(
                S3Response.empty(200)
                    .with("x-amz-meta-a", "b\r\nSet-Cookie: c=d")
                    .with("x-amz-meta-e\r\nEvil: f", "g")
                    .with("x-amz-meta-u", "é"));
    var answer = exchange("GET /b/k HTTP/1.1\r\n", "");
    assertTrue(answer.contains("\r\nx-amz-meta-a: b  Set-Cookie: c=d\r\n"), answer);
    assertTrue(answer.contains("\r\nx-amz-meta-u: =?UTF-8?B?w6k=?=\r\n"), answer);
    assertFalse(answer.contains("Evil"), answer);
  }

  @Test
  void internalErrorsHaveNoDetails() throws Exception {
    handler =
        request -> {
          throw new IllegalStateException("secret detail");
        };
    var answer = exchange("GET /b/k?x HTTP/1.1\r\n", "");
    assertTrue(answer.startsWith("HTTP/1.1 500 "), answer);
    assertTrue(answer.contains("<Code>InternalError</Code>"), answer);
    assertTrue(answer.contains("<Resource>/b/k</Resource>"), answer);
    assertFalse(answer.contains("secret"), answer);
    assertTrue(answer.contains("\r\nServer: Coffer\r\n"), answer);
    assertTrue(answer.contains("\r\nx-amz-id-2: coffer/"), answer);
  }

  @Test
  void streamsObjectToJavaHttpClient() throws Exception {
    var part = ByteString.fromArray("0123456789".repeat(10_000).getBytes(StandardCharsets.UTF_8));
    handler =
        request ->
            done(
                new S3Response(
                    200,
                    Map.of("Content-Type", "text/plain"),
                    new S3Response.Streamed(1_000_000, Source.repeat(part).take(10))));
    try (var client = HttpClient.newHttpClient()) {
      var answer =
          client.send(
              java.net.http.HttpRequest.newBuilder(
                      URI.create("http://127.0.0.1:" + server.port() + "/b/k"))
                  .build(),
              BodyHandlers.ofByteArray());
      assertEquals(1_000_000, answer.body().length);
      assertEquals(Optional.of("text/plain"), answer.headers().firstValue("content-type"));
      assertEquals(
          Optional.of(request().requestId()), answer.headers().firstValue("x-amz-request-id"));
    }
  }

  @ParameterizedTest
  @CsvSource({"NhCmhg==, 400, BadDigest", "y/Q5Jg==, 200, 123456789", "y/Q5Jw==, 400, BadDigest"})
  void awsChunksInChunkedTransfer(String checksum, int status, String shown) throws Exception {
    handler =
        request ->
            RequestBodies.collect(
                    new S3Call(
                        request,
                        new Caller.Iam(Principal.root("000000000000"), "AKID", "s3"),
                        new PayloadSigning.UnsignedChunks()),
                    100)
                .thenApply(body -> S3Response.xml(200, body));
    var chunks = "9\r\n123456789\r\n0\r\nx-amz-checksum-crc32:" + checksum + "\r\n\r\n";
    try (var client = new RawClient(server.port())) {
      client.send(
          "PUT /b/k HTTP/1.1\r\nHost: 127.0.0.1\r\nTransfer-Encoding: chunked\r\n"
              + "Content-Encoding: aws-chunked\r\nx-amz-decoded-content-length: 9\r\n"
              + "x-amz-trailer: x-amz-checksum-crc32\r\nExpect: 100-continue\r\n"
              + "Connection: close\r\n\r\n");
      assertTrue(client.readHead().startsWith("HTTP/1.1 100 "));
      for (int at = 0; at < chunks.length(); at += 7) {
        var piece = chunks.substring(at, Math.min(at + 7, chunks.length()));
        client.send(Integer.toHexString(piece.length()) + "\r\n" + piece + "\r\n");
      }
      var answer = client.send("0\r\n\r\n").readAll();
      assertTrue(answer.startsWith("HTTP/1.1 " + status + " "), answer);
      assertTrue(answer.contains(shown), answer);
    }
  }

  /** The larger chunk does not fit into the heap of this test. */
  @ParameterizedTest
  @ValueSource(ints = {1, 1024})
  void chunksOfAnySizeAreStreamed(int mebibytes) throws Exception {
    handler =
        request ->
            request
                .entity()
                .bytes()
                .runFold(0L, (sum, piece) -> sum + piece.size(), system)
                .thenApply(sum -> S3Response.empty(200).with("x-length", sum.toString()));
    int length = (mebibytes << 20) + 10;
    var mebibyte = "x".repeat(1 << 20);
    try (var client = new RawClient(server.port())) {
      client.send(
          "PUT /b/k HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n%x\r\n"
              .formatted(length));
      for (int sent = 0; sent < mebibytes; sent++) {
        client.send(mebibyte);
      }
      client.send("0123456789\r\n0\r\n\r\nGET /b/k HTTP/1.1\r\nHost: h\r\n\r\n");
      assertTrue(client.readHead().contains("x-length: " + length + "\r\n"));
      assertTrue(client.readHead().contains("x-length: 0\r\n"));
    }
  }

  @Test
  void refusalWithinABodyBreaksTheConnectionAndLogsNoError() throws Exception {
    var errors =
        Source.actorRef(
                any -> Optional.empty(), any -> Optional.empty(), 8, OverflowStrategy.dropTail())
            .toMat(Sink.head(), Keep.both())
            .run(system);
    system.getEventStream().subscribe(errors.first(), Logging.Error.class);
    var next = new CompletableFuture<ByteString>();
    var body = Source.single(ByteString.fromString("a")).concatLazy(Source.completionStage(next));
    handler = request -> done(new S3Response(200, Map.of(), new S3Response.Chunked(body)));
    try (var client = new RawClient(server.port())) {
      client.send("GET /b HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n").readHead();
      next.completeExceptionally(new S3Exception(S3Error.SlowDown));
      assertThrows(SocketException.class, client::readAll);
    }
    errors.first().tell("none", ActorRef.noSender());
    assertEquals("none", errors.second().toCompletableFuture().get(10, TimeUnit.SECONDS));
  }

  private static CompletionStage<S3Response> done(S3Response response) {
    return CompletableFuture.completedFuture(response);
  }

  private static CompletionStage<S3Response> refuse() {
    return CompletableFuture.failedFuture(new S3Exception(S3Error.AccessDenied));
  }

  private static void assertRefused(String answer) {
    assertTrue(answer.startsWith("HTTP/1.1 403 "), answer);
    assertTrue(answer.contains("<Code>AccessDenied</Code>"), answer);
  }

  private S3Request request() throws InterruptedException {
    var request = seen.poll(10, TimeUnit.SECONDS);
    if (request == null) {
      throw new AssertionError("no request arrived");
    }
    return request;
  }

  /** Sends a request over a new connection; {@code head} ends after its last header. */
  private String exchange(String head, String body) throws IOException {
    try (var client = new RawClient(server.port())) {
      return client
          .send(
              head
                  + "Host: 127.0.0.1\r\nConnection: close\r\n"
                  + (body.isEmpty() ? "" : "Content-Length: " + body.length() + "\r\n")
                  + "\r\n"
                  + body)
          .readAll();
    }
  }
}
