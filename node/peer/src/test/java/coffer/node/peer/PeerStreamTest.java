package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.PeerHandler.Answer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of streams between two nodes over loopback. */
@Timeout(180)
final class PeerStreamTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final int PLACES = PeerTraffic.CHUNKS.connectionsMax();
  private static final String ECHO = "/chunks/echo";
  private static final String HOLD = "/chunks/hold";
  private static final byte[] BODY = bytes(new Random(1), 20_000);

  private final PeerNode one;
  private final PeerNode two;
  private final CountingRelay relay;
  private final Member holder;
  private final List<String> handled = new CopyOnWriteArrayList<>();
  private final Semaphore holding = new Semaphore(0);
  private final CompletableFuture<Answer> held = new CompletableFuture<>();

  PeerStreamTest(@TempDir Path folder) {
    var authority = PeerNode.authority(folder);
    one = new PeerNode(authority, "n1");
    two = new PeerNode(authority, "n2");
    relay = CountingRelay.to(two.server().port());
    holder = PeerNode.member("n2", relay.port());
    two.server()
        .serve(
            Responders.everywhere(
                call -> {
                  if (HOLD.endsWith(call.tail())) {
                    holding.release();
                    return held;
                  }
                  handled.add(call.tail());
                  return CompletableFuture.completedFuture(
                      call.tail().endsWith("refuse")
                          ? new Answer.Refused(PeerRefusal.BUSY, "no room")
                          : new Answer.Whole(call.body()));
                }));
  }

  @AfterEach
  void stopNodes() {
    release();
    one.close();
    relay.close();
    two.close();
  }

  private void release() {
    held.complete(new Answer.Whole(new byte[0]));
  }

  private static byte[] bytes(Random random, int length) {
    var bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static CompletableFuture<byte[]> call(PeerStream stream, String path) {
    return stream.call(path, BODY, LONG, byte[]::new).toCompletableFuture();
  }

  /** A stream whose connection is known to allow early calls. */
  private PeerStream established() {
    var stream = one.calls().stream(holder);
    call(stream, ECHO).join();
    return stream;
  }

  private void awaitCallsOnTheWire(int count) throws InterruptedException {
    while (relay.bytesSent() < (long) count * BODY.length) {
      Thread.sleep(5);
    }
  }

  private static PeerException failure(CompletableFuture<?> call) {
    return assertInstanceOf(
        PeerException.class, assertThrows(CompletionException.class, call::join).getCause());
  }

  @Test
  void callsAreSentBeforeEarlierOnesAreAnsweredAndHandledAfterThem() throws InterruptedException {
    var stream = established();
    var first = call(stream, HOLD);
    var refused = call(stream, "/chunks/refuse");
    var last = call(stream, ECHO);
    awaitCallsOnTheWire(4);
    assertEquals(1, handled.size());
    release();
    assertEquals(0, first.join().length);
    assertTrue(PeerRefusal.BUSY.caused(failure(refused)));
    assertArrayEquals(BODY, last.join());
  }

  /** Calls of the second kind are served as 0.3.0 serves all: an early one ends the connection. */
  @ParameterizedTest
  @ValueSource(strings = {"/chunks/", "/check/"})
  void orderIsKept(String prefix) {
    var stream = one.calls().stream(holder);
    var paths = IntStream.range(0, 100).mapToObj(number -> prefix + number).toList();
    for (var answer : paths.stream().map(path -> call(stream, path)).toList()) {
      assertArrayEquals(BODY, answer.join());
    }
    assertEquals(paths, handled);
  }

  @Test
  void brokenConnectionFailsAllCallsOnItButNoLaterOne() throws InterruptedException {
    var stream = established();
    var calls = List.of(call(stream, HOLD), call(stream, ECHO));
    awaitCallsOnTheWire(3);
    held.completeExceptionally(new IllegalStateException("a failure of the handler"));
    calls.forEach(call -> assertEquals(PeerException.Unanswered.class, failure(call).getClass()));
    assertArrayEquals(BODY, call(stream, ECHO).join());
  }

  @Test
  void nodeIsFencedInTheMiddleOfAStream() {
    var stream = established();
    two.guard(new PeerGate("n1"::equals, _ -> false, _ -> false));
    for (var call : List.of(call(stream, ECHO), call(stream, ECHO))) {
      assertTrue(PeerRefusal.FENCED.caused(failure(call)));
    }
    assertEquals(1, handled.size());
  }

  @Test
  void idleStreamsHoldNoConnection() {
    var streams = IntStream.range(0, 3 * PLACES).mapToObj(_ -> established()).toList();
    streams.forEach(stream -> assertArrayEquals(BODY, call(stream, ECHO).join()));
    assertTrue(relay.connections() < PLACES);
  }

  @Test
  void callsThatTimeOutLeaveNeitherBytesNorPlacesBehind() throws InterruptedException {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      IntStream.range(0, PLACES + 8)
          .mapToObj(
              seed -> CompletableFuture.runAsync(() -> echoHastily(new Random(seed)), threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
    var calls =
        IntStream.rangeClosed(0, PLACES)
            .mapToObj(_ -> call(one.calls().stream(holder), HOLD))
            .toList();
    holding.acquire(PLACES);
    assertFalse(holding.tryAcquire(300, TimeUnit.MILLISECONDS));
    release();
    calls.forEach(CompletableFuture::join);
  }

  /** Each call fails, or gets its own bytes back. */
  private void echoHastily(Random random) {
    var stream = one.calls().stream(holder);
    var answers = new ArrayList<CompletableFuture<?>>();
    for (int count = 0; count < 12; count++) {
      var body = bytes(random, random.nextInt(1 << random.nextInt(10, 20)));
      var timeout = random.nextInt(4) == 0 ? Duration.ofMillis(random.nextInt(200)) : LONG;
      answers.add(
          stream
              .call(ECHO, body, timeout, byte[]::new)
              .exceptionally(_ -> body)
              .thenAccept(answer -> assertArrayEquals(body, answer))
              .toCompletableFuture());
      if (answers.size() == 3) {
        answers.removeFirst().join();
      }
    }
    answers.forEach(CompletableFuture::join);
  }
}
