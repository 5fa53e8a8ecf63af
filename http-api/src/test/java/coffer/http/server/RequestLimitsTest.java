package coffer.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.server.socket.ReadSize;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.policy.Principal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.impl.engine.server.HttpAttributes;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.TLSProtocol;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the limits for unauthenticated clients. Pinned to Pekko HTTP 1.4.2. */
final class RequestLimitsTest {
  private static final Principal SIGNER = Principal.root("111111111111");

  /** A read cannot divide a chunk of one byte, so the parser gets the same bytes. */
  private static final ByteString CHUNKS = ByteString.fromString("1\r\na\r\n0\r\n\r\n");

  private static final ConnectionRegistry CONNECTIONS = new ConnectionRegistry(1);

  private static ActorSystem system;
  private static HttpServer.Bound server;

  @BeforeAll
  static void bind() throws Exception {
    system = ActorSystem.create("request-limits-test");
    server =
        HttpServer.bind(
                system,
                new HttpServer.Settings(
                    "127.0.0.1", 0, List.of(), Optional.empty(), TrustedProxies.NONE),
                RequestLimitsTest::answer,
                Optional.empty())
            .toCompletableFuture()
            .get(10, TimeUnit.SECONDS);
  }

  /** A test that sends much asks for /read: an earlier answer may close the connection on it. */
  private static CompletionStage<S3Response> answer(S3Request request) {
    var done = S3Response.empty(200);
    return request.rawPath().equals("/read")
        ? request.entity().bytes().runWith(Sink.ignore(), system).thenApply(read -> done)
        : CompletableFuture.completedFuture(done);
  }

  @AfterAll
  static void terminate() throws Exception {
    server.terminate(Duration.ofSeconds(1)).toCompletableFuture().get(10, TimeUnit.SECONDS);
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(10, TimeUnit.SECONDS);
  }

  private static String answerTo(String bytes) throws Exception {
    try (var client = new RawClient(server.port())) {
      return client.send(bytes).readAll();
    }
  }

  /**
   * If passed to the parser at once, these requests would overflow its stack and end the process.
   */
  @Test
  void thousandsOfPipelinedRequestsAreAnswered() throws Exception {
    int requests = 4_000;
    var last = "GET / HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n";
    var answers = answerTo("GET / HTTP/1.1\r\nHost: h\r\n\r\n".repeat(requests - 1) + last);
    assertEquals(requests, answers.split("HTTP/1\\.1 200 ", -1).length - 1);
  }

  @Test
  void thousandsOfEmptyLinesAndChunksAreParsed() throws Exception {
    var answer =
        answerTo(
            "\r\n".repeat(20_000)
                + "PUT /read HTTP/1.1\r\nHost: h\r\nConnection: close\r\n"
                + "Transfer-Encoding: chunked\r\n\r\n"
                + "1\r\nx\r\n".repeat(20_000)
                + "0\r\n\r\n");
    assertTrue(answer.matches("(?s)HTTP/1\\.1 [24]\\d\\d .*"), answer);
  }

  @Test
  void totalHeaderSizeIsLimited() throws Exception {
    var answer =
        answerTo(
            "GET / HTTP/1.1\r\nHost: h\r\n" + ("X-Some: " + "v".repeat(8_000) + "\r\n").repeat(6));
    assertTrue(answer.startsWith("HTTP/1.1 400 "), answer);
    assertTrue(answer.contains("<Code>RequestHeaderSectionTooLarge</Code>"), answer);
  }

  /** The parser alone reads the bodies of most of these as the next request. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length:",
        "Content-Length:  ",
        "Content-Length: 4 0",
        "Content-Length: +40",
        "Content-Length: 40, 40",
        "Content-Length: 18446744073709551616",
        "Content-Length: 40\r\nContent-Length:",
        "Content-Length:\r\nContent-Length: 40",
        "Content-Length: 40\r\nContent-Length: 0",
        "Content-Length: 0\r\nTransfer-Encoding: chunked",
        "Content-Length:\r\n 40",
        "Content-Length : 40",
        "Transfer-Encoding:\r\nContent-Length: 0",
        "Transfer-Encoding: \"chunked\"",
        "Transfer-Encoding: chunked;a=b",
        "Transfer-Encoding: chunked, identity",
        "Transfer-Encoding: chunked\r\nTransfer-Encoding: identity",
      })
  void ambiguousLengthIsRefused(String headers) throws Exception {
    var next = "GET / HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n";
    var answer = answerTo("PUT / HTTP/1.1\r\nHost: h\r\n" + headers + "\r\n\r\n" + next);
    assertTrue(answer.startsWith("HTTP/1.1 400 "), answer);
    assertTrue(answer.contains("<Code>InvalidRequest</Code>"), answer);
    assertFalse(answer.contains("HTTP/1.1 200 "), answer);
  }

  @Test
  void incompleteHeadTimesOut() throws Exception {
    var begun =
        new TLSProtocol.SessionBytes(null, ByteString.fromString("GET / HTTP/1.1\r\nHost: h\r\n"));
    var passed =
        Source.<TLSProtocol.SslTlsInbound>single(begun)
            .concat(Source.never())
            .via(new RequestLimits(ReadBufferBudget.ofHeap(), CONNECTIONS, Duration.ofMillis(100)))
            .runWith(Sink.seq(), system);
    assertEquals(List.of(begun), passed.toCompletableFuture().get(10, TimeUnit.SECONDS));
  }

  /** The parser retains a head while its connection is idle. */
  @Test
  void parsedHeadDoesNotRetainReadBuffer() throws Exception {
    var head = ByteString.fromString("PUT / HTTP/1.1\r\nContent-Length: 100000\r\n\r\n");
    var body = ByteString.fromArray(new byte[100_000]);
    var read = new TLSProtocol.SessionBytes(null, head.concat(body).compact());
    var passed =
        Source.<TLSProtocol.SslTlsInbound>single(read)
            .via(new RequestLimits(ReadBufferBudget.ofHeap(), CONNECTIONS))
            .map(piece -> ((TLSProtocol.SessionBytes) piece).bytes())
            .runWith(Sink.seq(), system)
            .toCompletableFuture()
            .get(10, TimeUnit.SECONDS);
    assertEquals(List.of(head, body), passed);
    assertTrue(passed.getFirst().isCompact());
  }

  @Test
  void onlySignedClientsGetLongReads() throws Exception {
    var ample = ReadBufferBudget.ofHeap();
    assertEquals(ReadSize.BYTES_MAX, nextRead(true, 1_000_000, ample));
    assertEquals(100_000, nextRead(true, 100_000, ample), "not beyond the body");
    assertEquals(ReadSize.USUAL_BYTES, nextRead(false, 1_000_000, ample));
    assertEquals(ReadSize.USUAL_BYTES, nextRead(true, 1_000_000, new ReadBufferBudget(300_000)));
  }

  @Test
  void aRequestThatWaitsGetsNoLongRead() throws Exception {
    assertEquals(
        ReadSize.USUAL_BYTES,
        nextRead(connection -> connection.admit(SIGNER), 1_000_000, new ReadBufferBudget(1 << 30)));
  }

  private static int nextRead(boolean signed, int bodyBytes, ReadBufferBudget memory)
      throws Exception {
    return nextRead(
        connection -> {
          connection.admit(signed ? SIGNER : Principal.ANONYMOUS);
          connection.bodyOpened();
        },
        bodyBytes,
        memory);
  }

  /** The size of the read after the head of a request. */
  private static int nextRead(
      Consumer<ConnectionRegistry.TrackedConnection> handler,
      int bodyBytes,
      ReadBufferBudget memory)
      throws Exception {
    var size = new ReadSize();
    var connections = new ConnectionRegistry(100);
    var client = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    var request =
        HttpRequest.create()
            .addAttribute(AttributeKeys.remoteAddress, RemoteAddress.create(client));
    var head = ByteString.fromString("PUT / HTTP/1.1\r\nContent-Length: " + bodyBytes + "\r\n\r\n");
    var next = new CompletableFuture<Integer>();
    Source.<TLSProtocol.SslTlsInbound>single(new TLSProtocol.SessionBytes(null, head))
        .concatLazy(
            Source.lazySource(
                () -> {
                  next.complete(size.bytes());
                  return Source.empty();
                }))
        .via(new RequestLimits(memory, connections))
        .to(Sink.foreach(passed -> handler.accept(connections.of(request))))
        .addAttributes(Attributes.apply(size).and(new HttpAttributes.RemoteAddress(client)))
        .run(system);
    return next.get(10, TimeUnit.SECONDS);
  }

  private static List<ByteString> passed(ReadBufferBudget memory, ByteString... reads)
      throws Exception {
    return Source.from(List.of(reads))
        .<TLSProtocol.SslTlsInbound>map(bytes -> new TLSProtocol.SessionBytes(null, bytes))
        .via(new RequestLimits(memory, CONNECTIONS))
        .map(piece -> ((TLSProtocol.SessionBytes) piece).bytes())
        .runWith(Sink.seq(), system)
        .toCompletableFuture()
        .get(10, TimeUnit.SECONDS);
  }

  private static final ByteString PUT =
      ByteString.fromString("PUT / HTTP/1.1\r\nContent-Length: 20000\r\n\r\n");

  private static ByteString bytes(int count) {
    return ByteString.fromArray(new byte[count]);
  }

  @Test
  void shortBodyIsPassedWithHead() throws Exception {
    var get = ByteString.fromString("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
    var memory = ReadBufferBudget.ofHeap();
    assertEquals(
        List.of(get, PUT.concat(bytes(20_000)), get),
        passed(memory, get.concat(PUT), bytes(15_000), bytes(5_000).concat(get)));
    assertEquals(0, memory.bytes());
  }

  /** The parser retains a part of the head until the next one arrives. */
  @Test
  void parsedHeadDoesNotRetainBody() throws Exception {
    for (var reads :
        List.of(List.of(PUT.concat(bytes(20_000)).compact()), List.of(PUT, bytes(20_000)))) {
      var piece = passed(ReadBufferBudget.ofHeap(), reads.toArray(ByteString[]::new)).getFirst();
      assertTrue(piece.take(PUT.size()).isCompact());
    }
  }

  /**
   * For any sizes of reads, the data is unchanged, and a short body arrives together with the end
   * of its head.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void parsingIsIndependentOfReadSizes(long seed) throws Exception {
    var random = new Random(seed);
    var wire = ByteString.emptyByteString();
    var ends = new ArrayList<Integer>();
    for (int request = 0; request < 40; request++) {
      int length = random.nextInt(4) * random.nextInt(40_000);
      var expect = random.nextInt(4) == 0 ? "Expect: 100-continue\r\n" : "";
      var chunked = random.nextInt(4) == 0;
      var head =
          "PUT / HTTP/1.1\r\n"
              + (chunked ? "Transfer-Encoding: chunked" : "Content-Length: " + length)
              + "\r\n"
              + expect
              + "\r\n";
      int start = wire.size() + head.length();
      wire = wire.concat(ByteString.fromString(head)).concat(chunked ? CHUNKS : bytes(length));
      if (!chunked
          && length > 0
          && length <= RequestLimits.BUFFERED_BODY_BYTES_MAX
          && expect.isEmpty()) {
        ends.add(start);
        ends.add(start + length);
      }
    }
    var reads = new ArrayList<ByteString>();
    for (int at = 0; at < wire.size(); ) {
      int some = 1 + random.nextInt(random.nextInt(3) == 0 ? 40 : 32_768);
      int to = Math.min(wire.size(), at + some);
      reads.add(wire.slice(at, to).compact());
      at = to;
    }
    var pieces = passed(ReadBufferBudget.ofHeap(), reads.toArray(ByteString[]::new));
    assertEquals(wire, pieces.stream().reduce(ByteString.emptyByteString(), ByteString::concat));
    var given = new TreeSet<Integer>(List.of(0));
    pieces.forEach(piece -> given.add(given.getLast() + piece.size()));
    for (int body = 0; body < ends.size(); body += 2) {
      assertEquals(ends.get(body + 1), given.ceiling(ends.get(body)));
    }
  }

  @Test
  void incompleteShortBodyIsPassedOnAtEnd() throws Exception {
    assertEquals(
        List.of(PUT.concat(bytes(10_000))), passed(ReadBufferBudget.ofHeap(), PUT, bytes(10_000)));
  }

  @Test
  void slowBodyIsPassedOnUnbuffered() throws Exception {
    var passed =
        Source.from(List.of(PUT, bytes(10_000)))
            .concat(Source.single(bytes(10_000)).initialDelay(Duration.ofMillis(300)))
            .<TLSProtocol.SslTlsInbound>map(bytes -> new TLSProtocol.SessionBytes(null, bytes))
            .via(new RequestLimits(ReadBufferBudget.ofHeap(), CONNECTIONS, Duration.ofMillis(100)))
            .map(piece -> ((TLSProtocol.SessionBytes) piece).bytes())
            .runWith(Sink.seq(), system)
            .toCompletableFuture()
            .get(10, TimeUnit.SECONDS);
    assertEquals(List.of(PUT.concat(bytes(10_000)), bytes(10_000)), passed);
  }

  @Test
  void bodiesAreNotBufferedWithoutMemory() throws Exception {
    assertEquals(
        List.of(PUT, bytes(15_000), bytes(5_000)),
        passed(new ReadBufferBudget(39_000), PUT, bytes(15_000), bytes(5_000)));
  }

  @Test
  void otherPekkoHttpServersAreUnaffected() {
    assertNotNull(Http.get(system));
  }
}
