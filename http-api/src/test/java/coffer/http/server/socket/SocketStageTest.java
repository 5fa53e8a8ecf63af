package coffer.http.server.socket;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.StreamTcpException;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests of connections on loopback, from the port to their stages. */
@Timeout(30)
final class SocketStageTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("socket-stage-test");
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  /** More than the kernel holds for a connection. */
  private static final int MUCH = 24 << 20;

  private final ExecutorService turns = Executors.newSingleThreadExecutor();
  private final SocketSelector selector = SocketSelector.start(turns);
  private final BlockingQueue<Accepted> accepted = new LinkedBlockingQueue<>();
  private final List<Socket> clients = new ArrayList<>();
  private Acceptor acceptor;
  private int places = 2;
  private Duration idleTime = Duration.ofMinutes(2);

  private record Accepted(SocketStage socket, CompletableFuture<Void> ended) {}

  @BeforeEach
  void listen() throws IOException {
    acceptor = bind(0);
  }

  private Acceptor bind(int port) throws IOException {
    return Acceptor.bind(
        selector,
        new InetSocketAddress(LOOPBACK, port),
        new Acceptor.Limits(16, 4, places, Duration.ofSeconds(7), idleTime),
        SYSTEM.getDispatcher(),
        (client, socket) -> {
          var connection = new Accepted(socket, new CompletableFuture<>());
          accepted.add(connection);
          return connection.ended;
        });
  }

  @AfterEach
  void closeSelector() throws IOException {
    for (var client : clients) {
      client.close();
    }
    selector.close();
    turns.close();
  }

  @AfterAll
  static void terminate() {
    SYSTEM.terminate();
  }

  private Socket connect() throws IOException {
    var client = new Socket(LOOPBACK, acceptor.port());
    client.setSoTimeout(20_000);
    return client;
  }

  private <T> T serve(Source<ByteString, ?> written, Sink<ByteString, T> read)
      throws InterruptedException {
    return written.via(accepted.take().socket).runWith(read, SYSTEM);
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
  }

  private static byte[] random(int length) {
    var bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  @Test
  void echoIsCompleteAfterTheClientHasClosedItsSide() throws Exception {
    var bytes = random(MUCH);
    try (var client = connect();
        var sender = Executors.newSingleThreadExecutor()) {
      Flow.of(ByteString.class).join(accepted.take().socket).run(SYSTEM);
      sender.submit(
          () -> {
            client.getOutputStream().write(bytes);
            client.shutdownOutput();
            return null;
          });
      assertArrayEquals(bytes, client.getInputStream().readAllBytes());
    }
  }

  @Test
  void connectionClosesAfterTheLastWrite() throws Exception {
    var bytes = random(MUCH);
    var pieces = ByteString.fromArray(bytes, 0, 7).concat(ByteString.fromArray(bytes).drop(7));
    try (var client = connect()) {
      serve(Source.single(pieces), Sink.ignore());
      assertArrayEquals(bytes, client.getInputStream().readAllBytes());
    }
  }

  @Test
  void clientThatStillSendsGetsTheAnswerAndNoReset() throws Exception {
    var answer = random(100);
    try (var client = connect()) {
      serve(Source.single(ByteString.fromArray(answer)), Sink.ignore());
      assertArrayEquals(answer, client.getInputStream().readAllBytes());
      for (int write = 0; write < 100; write++) {
        assertDoesNotThrow(() -> client.getOutputStream().write(answer));
      }
    }
  }

  @Test
  void refusedUploadMayPauseForSeconds() throws Exception {
    try (var client = connect()) {
      serve(Source.empty(), Sink.ignore());
      for (int write = 0; write < 8; write++) {
        assertDoesNotThrow(() -> client.getOutputStream().write(new byte[256 << 10]));
        Thread.sleep(write == 3 ? 4_500 : 20);
      }
    }
  }

  @Test
  void clientThatSendsWithoutEndIsCutOff() throws Exception {
    try (var client = connect()) {
      serve(Source.empty(), Sink.ignore());
      assertThrows(
          SocketException.class,
          () -> {
            while (true) {
              client.getOutputStream().write(0);
              Thread.sleep(10);
            }
          });
    }
  }

  @Test
  void clientThatReadsSlowlyIsNotIdleButOneThatStopsIs() throws Exception {
    idleTime = Duration.ofSeconds(2);
    acceptor = bind(0);
    assertTrue(UnsentLimit.applyTo(acceptor.port()));
    try (var client = connectWithSmallBuffer()) {
      var ended = serve(Source.single(ByteString.fromArrayUnsafe(new byte[MUCH])), Sink.ignore());
      // At this rate the selector reports no room within the idle time.
      for (int read = 0; read < 30; read++) {
        client.getInputStream().skipNBytes(8000);
        Thread.sleep(100);
      }
      assertFalse(ended.toCompletableFuture().isDone());
      var failed = assertThrows(ExecutionException.class, () -> get(ended));
      assertEquals("no byte has moved for 2 s", failed.getCause().getMessage());
    }
  }

  @Test
  void unsentLimitSparesOpenConnections() throws Exception {
    Socket open;
    try (var listener = new ServerSocket(0, 1, LOOPBACK)) {
      clients.add(new Socket(LOOPBACK, listener.getLocalPort()));
      open = listener.accept();
      clients.add(open);
      assertTrue(UnsentLimit.applyTo(open.getLocalPort()));
    }
    assertFalse(UnsentLimit.applyTo(open.getLocalPort()));
  }

  private Socket connectWithSmallBuffer() throws IOException {
    var client = new Socket();
    client.setReceiveBufferSize(8192);
    client.connect(new InetSocketAddress(LOOPBACK, acceptor.port()));
    return client;
  }

  /**
   * Sends bytes to a client that reads none until the connection is closed as idle, and returns how
   * many the kernel took.
   */
  private int sendUntilIdle(int length) throws Exception {
    idleTime = Duration.ofMillis(300);
    acceptor = bind(0);
    assertTrue(UnsentLimit.applyTo(acceptor.port()));
    clients.add(connectWithSmallBuffer());
    var socket = accepted.take().socket;
    var taken = new AtomicInteger();
    socket.reportTo(
        new SendListener() {
          @Override
          public void sent(int bytes) {
            taken.addAndGet(bytes);
          }

          @Override
          public boolean isIdle() {
            return taken.get() == length;
          }
        });
    Source.single(ByteString.fromArray(random(length)))
        .concat(Source.never())
        .via(socket)
        .run(SYSTEM);
    get(socket.closed());
    return taken.get();
  }

  @Test
  void closingAnIdleConnectionDiscardsNothingThatTheKernelHas() throws Exception {
    assertEquals(100_000, sendUntilIdle(100_000));
    assertArrayEquals(random(100_000), clients.getLast().getInputStream().readAllBytes());
  }

  @Test
  void kernelHoldsLittleForAStalledClient() throws Exception {
    int taken = sendUntilIdle(MUCH);
    assertTrue(taken > 0 && taken < 2 * UnsentLimit.BYTES, taken + " bytes");
  }

  @Test
  void failedStreamResetsTheConnection() throws Exception {
    try (var client = connect()) {
      serve(Source.failed(new IllegalStateException("damaged")), Sink.ignore());
      assertThrows(SocketException.class, () -> client.getInputStream().read());
    }
  }

  @Test
  void cancelledStreamClosesTheConnection() throws Exception {
    try (var client = connect()) {
      serve(Source.never(), Sink.cancelled());
      assertEquals(-1, client.getInputStream().read());
    }
  }

  @Test
  void resetByTheClientFailsTheStream() throws Exception {
    var client = connect();
    var ended = serve(Source.never(), Sink.ignore());
    client.setSoLinger(true, 0);
    client.close();
    var failed = assertThrows(ExecutionException.class, () -> get(ended));
    assertInstanceOf(StreamTcpException.class, failed.getCause());
  }

  /** A copy of a large object stops when its client is gone. */
  @Test
  void endIsNoticedWhileARequestIsHandled() throws Exception {
    var client = connect();
    var handling = new CompletableFuture<Integer>();
    var ended =
        serve(
            Source.never(),
            Flow.of(ByteString.class)
                .watchTermination(Keep.right())
                .mapAsync(
                    1,
                    request -> {
                      handling.complete(request.size());
                      return new CompletableFuture<Integer>();
                    })
                .to(Sink.ignore()));
    client.getOutputStream().write(1);
    assertEquals(1, get(handling));
    client.close();
    get(ended);
  }

  @Test
  void readsAreLongOnlyWhileMuchIsExpected() throws Exception {
    assertEquals(ReadSize.USUAL_BYTES, longestRead(0));
    int longest = longestRead(MUCH);
    assertTrue(longest > ReadSize.USUAL_BYTES && longest <= ReadSize.BYTES_MAX, longest + "");
  }

  private int longestRead(long expected) throws Exception {
    try (var client = connect()) {
      var socket = accepted.take().socket;
      socket.readSize().expect(expected);
      var longest =
          Source.<ByteString>never()
              .via(socket)
              .runFold(0, (most, read) -> Math.max(most, read.size()), SYSTEM);
      client.getOutputStream().write(new byte[MUCH]);
      client.shutdownOutput();
      return get(longest);
    }
  }

  @Test
  @SuppressWarnings("try")
  void connectionsBeyondTheLimitWait() throws Exception {
    try (var first = connect();
        var second = connect();
        var third = connect()) {
      var served = accepted.take();
      accepted.take();
      assertNull(accepted.poll(200, TimeUnit.MILLISECONDS));
      served.ended.completeExceptionally(new IOException("broken"));
      serve(Source.single(ByteString.fromString("x")), Sink.ignore());
      assertEquals('x', third.getInputStream().read());
    }
  }

  /** Takes both places, and returns the connection whose end frees one. */
  private Accepted fillPlaces() throws Exception {
    connect().close();
    connect().close();
    accepted.take();
    return accepted.take();
  }

  /** Sends a text from a loopback address, and waits until the selector has seen it. */
  private void send(String from, String text) throws Exception {
    clients.add(new Socket(LOOPBACK, acceptor.port(), InetAddress.ofLiteral(from), 0));
    clients.getLast().getOutputStream().write(ByteString.fromString(text).toArray());
    for (int turn = 0; turn < 3; turn++) {
      get(selector.released());
    }
  }

  private void assertServedInOrder(Accepted before, String... texts) throws Exception {
    var current = before;
    for (var text : texts) {
      current.ended.complete(null);
      current = accepted.take();
      var read =
          Source.<ByteString>never()
              .via(current.socket)
              .scan(ByteString.emptyByteString(), ByteString::concat)
              .filter(bytes -> bytes.size() >= text.length())
              .runWith(Sink.head(), SYSTEM);
      assertEquals(text, get(read).utf8String());
    }
  }

  @Test
  void healthCheckPassesTheCrowdAndLosesNoByte() throws Exception {
    var served = fillPlaces();
    var check = "GET /-/ready HTTP/1.1\r\nHost: localhost\r\n\r\n";
    for (var text : List.of("PUT /1", "GET /-/console/", "PUT /3", check)) {
      send("127.0.0.1", text);
    }
    assertServedInOrder(served, check, "PUT /1", "GET /-/console/", "PUT /3");
  }

  @Test
  void healthChecksPassAllAddressesButTakeOnlyEverySecondTurn() throws Exception {
    var served = fillPlaces();
    send("127.0.0.2", "b");
    send("127.0.0.3", "c");
    send("127.0.0.1", "GET /-/ready");
    send("127.0.0.1", "GET /-/live");
    assertServedInOrder(served, "GET /-/ready", "b", "GET /-/live", "c");
  }

  @Test
  void healthCheckGetsASparePlaceWhenAllAreTaken() throws Exception {
    get(acceptor.unbind());
    places = 64;
    acceptor = bind(0);
    for (int taken = 0; taken < places; taken++) {
      connect().close();
      accepted.take();
    }
    send("127.0.0.1", "GET /-/ready");
    var spare = accepted.take();
    send("127.0.0.1", "PUT /1");
    send("127.0.0.1", "GET /-/live");
    assertNull(accepted.poll(100, TimeUnit.MILLISECONDS), "there is only one");
    assertServedInOrder(spare, "GET /-/live");
  }

  @Test
  void sessionPassesTheCrowdOfItsAddress() throws Exception {
    var served = fillPlaces();
    var session = "GET /" + "b".repeat(63) + "?session HTTP/1.1";
    for (var text : List.of("a1", "a2", "GET /b/key?session", session)) {
      send("127.0.0.1", text);
    }
    assertServedInOrder(served, "a1", session, "a2", "GET /b/key?session");
  }

  @Test
  void addressesTakeTurnsAndAFullQueueLeavesTheRestInTheBacklog() throws Exception {
    var served = fillPlaces();
    for (var text : List.of("a1", "a2", "a3", "b1", "a4", "a5")) {
      send(text.startsWith("a") ? "127.0.0.1" : "127.0.0.2", text);
    }
    assertServedInOrder(served, "a1", "b1", "a2", "a3", "a4", "a5");
  }

  @Test
  void requestOfAClientThatLeftTheQueueIsNotRead() throws Exception {
    var served = fillPlaces();
    send("127.0.0.1", "DELETE /bucket/key");
    clients.getLast().close();
    assertNull(accepted.poll(SocketStage.LATE.toMillis(), TimeUnit.MILLISECONDS));
    served.ended.complete(null);
    var read = serve(Source.never(), Sink.<ByteString>head());
    var failed = assertThrows(ExecutionException.class, () -> get(read));
    assertInstanceOf(StreamTcpException.class, failed.getCause());
  }

  @Test
  void unbindingClosesThoseThatWait() throws Exception {
    fillPlaces();
    try (var waiting = connect()) {
      send("127.0.0.1", "later");
      get(acceptor.unbind());
      assertEquals(-1, waiting.getInputStream().read());
    }
  }

  @Test
  void portIsFreeOnceUnbound() throws Exception {
    int port = acceptor.port();
    assertThrows(BindException.class, () -> bind(port));
    get(acceptor.unbind());
    assertEquals(port, bind(port).port());
  }
}
