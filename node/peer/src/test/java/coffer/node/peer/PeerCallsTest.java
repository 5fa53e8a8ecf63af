package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerHandler.Call;
import coffer.node.peer.tls.NodeName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of calls between two nodes over loopback, and of their failures. */
final class PeerCallsTest {
  private static final Duration LONG = Duration.ofSeconds(10);
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final String ECHO = PeerPath.CHECK.text();
  private static final String OTHER = PeerPath.BACKUP.text();

  @TempDir private Path folder;

  @SuppressWarnings("NullAway.Init") // by JUnit
  private PeerNode one;

  @SuppressWarnings("NullAway.Init") // by JUnit
  private PeerNode two;

  @BeforeEach
  void startNodes() {
    var authority = PeerNode.authority(folder.resolve("ours"));
    one = new PeerNode(authority, "n1");
    two = new PeerNode(authority, "n2");
    two.serve(
        PeerPath.CHECK, call -> CompletableFuture.completedFuture(new Answer.Whole(call.body())));
  }

  @AfterEach
  void stopNodes() {
    one.close();
    two.close();
  }

  @Test
  void callIdentifiesCaller() {
    two.serve(
        PeerPath.SNAPSHOT,
        call -> {
          var text =
              call.caller().zone()
                  + " "
                  + call.caller().node()
                  + " "
                  + call.tail()
                  + " "
                  + call.body().length;
          return CompletableFuture.completedFuture(
              new Answer.Whole(text.getBytes(StandardCharsets.UTF_8)));
        });
    assertEquals(
        "zone1-az1 n1 me?x=1 3",
        new String(call("/snapshot/me?x=1", new byte[3], LONG), StandardCharsets.UTF_8));
  }

  @Test
  void bodiesOfAllSizesRoundTrip() {
    for (int size : new int[] {0, 1, 100, 20_000, 1 << 20, PeerCalls.BODY_BYTES_MAX}) {
      var body = new byte[size];
      Arrays.fill(body, (byte) size);
      assertArrayEquals(body, call(ECHO, body, LONG));
    }
  }

  @Test
  void answerMayBeLongerThanACall() {
    var body = new byte[3 * PeerCalls.BODY_BYTES_MAX];
    body[body.length - 1] = 1;
    two.serve(PeerPath.BACKUP, _ -> CompletableFuture.completedFuture(new Answer.Whole(body)));

    assertArrayEquals(body, call(OTHER, new byte[0], LONG));
  }

  @Test
  void answerIsReadIntoTheCallersArrayAndGoesBackToItsHandler() throws Exception {
    var body = new byte[1 << 20];
    Arrays.fill(body, (byte) 1);
    var returned = new CompletableFuture<byte[]>();
    two.serve(
        PeerPath.BACKUP,
        new PeerHandler() {
          @Override
          public CompletionStage<Answer> handle(Call call) {
            return CompletableFuture.completedFuture(new Answer.Whole(body));
          }

          @Override
          public void sent(byte[] sent) {
            Arrays.fill(sent, (byte) 2);
            returned.complete(sent);
          }
        });
    var into = new byte[body.length];
    var answer = one.calls().call(two.member(), OTHER, new byte[0], LONG, _ -> into);
    assertSame(into, answer.toCompletableFuture().join());
    assertSame(body, returned.get(10, TimeUnit.SECONDS));
    assertEquals(1, into[into.length - 1]);
  }

  @Test
  void concurrentCallsAreAnswered() {
    var answers = new ArrayList<CompletableFuture<byte[]>>();
    for (int count = 0; count < 400; count++) {
      var body = new byte[] {(byte) count, (byte) (count >> 8)};
      answers.add(
          one.calls()
              .call(two.member(), ECHO, body, LONG)
              .toCompletableFuture()
              .thenApply(
                  answer -> {
                    assertArrayEquals(body, answer);
                    return answer;
                  }));
    }
    answers.forEach(CompletableFuture::join);
    assertTrue(one.calls().reachable(two.member()));
  }

  @Test
  void connectionsAreReusedDespiteSessionTickets() {
    try (var relay = CountingRelay.to(two.server().port())) {
      var member = PeerNode.member("n2", relay.port());
      for (int round = 0; round < 50; round++) {
        var answers = new ArrayList<CompletableFuture<byte[]>>();
        for (int count = 0; count < 8; count++) {
          answers.add(one.calls().call(member, ECHO, new byte[300], LONG).toCompletableFuture());
        }
        answers.forEach(CompletableFuture::join);
      }
      assertTrue(relay.connections() <= 16, relay.connections() + " connections for 400 calls");
    }
  }

  @Test
  void pathWithoutResponderIsToldFromOneThatTheReleaseLacks() {
    assertTrue(PeerRefusal.STARTING.caused(failure(OTHER, LONG)));
    assertTrue(PeerRefusal.UNKNOWN_PATH.caused(failure("/of-a-later-release", LONG)));
    assertTrue(PeerRefusal.UNKNOWN_PATH.caused(failure(OTHER + "/more", LONG)));
    assertArrayEquals(new byte[1], call(ECHO + "tail", new byte[1], LONG));
  }

  @Test
  void everyRefusalArrivesAsItself() {
    for (var refusal : PeerRefusal.values()) {
      two.serve(PeerPath.BACKUP, _ -> refuse(refusal, "why"));
      var expected = PeerException.of(refusal, "why");
      var failed = failure(OTHER, LONG);
      assertEquals(expected.toString(), failed.toString());
      assertEquals(refusal.caused(expected), refusal.caused(failed), refusal::name);
    }
  }

  @Test
  void failedHandlerGivesUnknownOutcome() {
    two.serve(PeerPath.BACKUP, call -> CompletableFuture.failedFuture(new IOException("secret")));
    two.serve(
        PeerPath.ADMIN,
        call -> {
          throw new IllegalStateException("secret");
        });
    for (var path : new String[] {OTHER, PeerPath.ADMIN.text()}) {
      var failed = failure(path, LONG);
      assertEquals(PeerException.Unanswered.class, failed.getClass());
      assertFalse(failed.toString().contains("secret"));
    }
  }

  @Test
  void stoppedNodeIsUnreachable() throws IOException {
    var gone = PeerNode.member("n3", FreePorts.one());
    assertTrue(one.calls().reachable(gone));
    assertEquals(PeerException.Unreached.class, failure(gone, ECHO, LONG).getClass());
    assertFalse(one.calls().reachable(gone));
  }

  @Test
  void nodeHangingInHandshakeIsUnreachable() throws IOException {
    try (var silent = new ServerSocket(0, 100, InetAddress.ofLiteral("127.0.0.1"))) {
      var hung = PeerNode.member("n3", silent.getLocalPort());
      assertEquals(PeerException.Unreached.class, failure(hung, ECHO, SHORT).getClass());
      assertTrue(one.calls().reachable(hung), "one miss is no evidence");
      awaitContact(hung, Contact.SILENT);
      assertFalse(one.calls().reachable(hung));
    }
  }

  @Test
  void probesFindNodeThatIsBack() throws IOException {
    var back = PeerNode.member("n2", FreePorts.one());
    failure(back, ECHO, LONG);
    assertEquals(Contact.REFUSING, one.calls().contact(back));
    try (var _ =
        PeerServer.bind(PeerNetwork.SOCKETS, two.tls(), PeerGate.OPEN, "127.0.0.1", back.port())) {
      awaitContact(back, Contact.ANSWERING);
    }
  }

  @Test
  void nodeWhoseHandshakesTakeLongerThanAnyCallIsHeardAgain() {
    two.serve(
        PeerPath.STATUS, _ -> CompletableFuture.completedFuture(new Answer.Whole(new byte[7])));
    try (var relay = CountingRelay.slow(two.server().port(), Duration.ofSeconds(4))) {
      var starved = PeerNode.member("n2", relay.port());
      assertEquals(PeerException.Unreached.class, failure(starved, "/status", SHORT).getClass());
      awaitContact(starved, Contact.SILENT);
      awaitContact(starved, Contact.ANSWERING);

      var report = one.calls().call(starved, "/status", new byte[0], Duration.ofSeconds(3));
      assertEquals(7, report.toCompletableFuture().join().length);
    }
  }

  @Test
  void callsThatTimeOutDoNotBuryASlowNodeInHandshakes() {
    two.serve(
        PeerPath.CHUNKS, _ -> CompletableFuture.completedFuture(new Answer.Whole(new byte[7])));
    try (var relay = CountingRelay.slow(two.server().port(), SHORT.multipliedBy(2))) {
      var starved = PeerNode.member("n2", relay.port());
      long answered = 0;
      for (int round = 0; round < 40 && answered == 0; round++) {
        answered =
            Stream.generate(() -> one.calls().call(starved, "/chunks/", new byte[1], SHORT))
                .limit(PeerTraffic.CHUNKS.connectionsMax())
                .toList()
                .stream()
                .filter(
                    call -> call.handle((_, failed) -> failed == null).toCompletableFuture().join())
                .count();
      }
      assertTrue(answered > 0, "no handshake was finished for a call that still waited");
    }
  }

  private void awaitContact(Member member, Contact expected) {
    long deadline = System.nanoTime() + 3 * LONG.toNanos();
    while (one.calls().contact(member) != expected && System.nanoTime() < deadline) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
    assertEquals(expected, one.calls().contact(member));
  }

  @Test
  void noKindOfCallWaitsForChunks() throws InterruptedException {
    var received = new CountDownLatch(PeerTraffic.CHUNKS.connectionsMax());
    var end = new CompletableFuture<Answer>();
    two.serve(
        PeerPath.CHUNKS,
        call -> {
          received.countDown();
          return end;
        });
    var held =
        Stream.generate(() -> one.calls().call(two.member(), "/chunks/", new byte[1], LONG))
            .limit(2L * PeerTraffic.CHUNKS.connectionsMax())
            .toList();
    assertTrue(received.await(LONG.toSeconds(), TimeUnit.SECONDS));
    for (var path : List.of("/status", "/greet", "/index/region", "/copies/share")) {
      assertEquals(PeerException.Refused.class, failure(path, LONG).getClass(), path);
    }
    assertEquals(PeerException.Unreached.class, failure("/chunks/", SHORT).getClass());
    assertTrue(one.calls().reachable(two.member()));
    end.complete(new Answer.Whole(new byte[7]));
    assertTrue(held.stream().allMatch(call -> call.toCompletableFuture().join().length == 7));
  }

  @Test
  void statusAndIndexCallsLeaveTheThreadsOfChunks() {
    two.server()
        .serve(
            Responders.everywhere(
                call ->
                    CompletableFuture.completedFuture(
                        new Answer.Whole(
                            Thread.currentThread().getName().getBytes(StandardCharsets.UTF_8)))));
    Map.of("/status", "peer-status", "/index/", "peer-index", "/chunks/", "peer-stream")
        .forEach(
            (path, expected) -> {
              var thread = "";
              for (int count = 0; count < 50; count++) {
                thread = new String(call(path, new byte[20_000], LONG), StandardCharsets.UTF_8);
              }
              assertTrue(thread.startsWith(expected), path + " on " + thread);
            });
    assertTrue(two.server().callsFrom("n1") >= 150);
    assertEquals(0, two.server().callsFrom("n3"));
  }

  @Test
  void timeoutLeavesOtherConnectionsOpen() {
    two.serve(PeerPath.BACKUP, call -> new CompletableFuture<>());
    try (var relay = CountingRelay.to(two.server().port())) {
      var member = PeerNode.member("n2", relay.port());
      connectAll(member);
      assertEquals(PeerException.Unanswered.class, failure(member, OTHER, SHORT).getClass());
      int before = relay.connections();
      connectAll(member);
      // One replaces that of the late call; probes may have opened some.
      assertTrue(relay.connections() - before <= 1 + PeerTraffic.STATUS.connectionsMax());
    }
  }

  @Test
  void timedOutCallsReleaseConnections() {
    var calls = new AtomicInteger();
    two.serve(
        PeerPath.BACKUP,
        call -> {
          calls.incrementAndGet();
          return new CompletableFuture<>();
        });
    for (int round = 0; round < 2; round++) {
      connectAll(two.member());
      var late = new ArrayList<CompletableFuture<byte[]>>();
      for (int count = 0; count < PeerTraffic.BACKGROUND.connectionsMax(); count++) {
        late.add(
            one.calls()
                .call(two.member(), OTHER, new byte[10], Duration.ofSeconds(1))
                .toCompletableFuture());
      }
      for (var call : late) {
        assertEquals(PeerException.Unanswered.class, kindOf(call));
      }
    }
    assertEquals(2 * PeerTraffic.BACKGROUND.connectionsMax(), calls.get());
    assertTrue(one.calls().reachable(two.member()), "it answers probes");
    assertArrayEquals(new byte[5], call(ECHO, new byte[5], LONG));
  }

  /** Opens as many connections as are allowed, with calls that are answered once all arrived. */
  private void connectAll(Member to) {
    var all = new CompletableFuture<Answer>();
    var arrived = new AtomicInteger();
    two.serve(
        PeerPath.ADMIN,
        call -> {
          if (arrived.incrementAndGet() == PeerTraffic.BACKGROUND.connectionsMax()) {
            all.complete(new Answer.Whole(new byte[0]));
          }
          return all;
        });
    Stream.generate(() -> one.calls().call(to, PeerPath.ADMIN.text(), new byte[0], LONG))
        .limit(PeerTraffic.BACKGROUND.connectionsMax())
        .toList()
        .forEach(call -> call.toCompletableFuture().join());
  }

  @Test
  void waitingCallsAreLimited() throws InterruptedException {
    var received = new CountDownLatch(PeerTraffic.BACKGROUND.connectionsMax());
    var end = new CompletableFuture<Answer>();
    two.serve(
        PeerPath.BACKUP,
        call -> {
          received.countDown();
          return end;
        });
    var held = new ArrayList<CompletableFuture<byte[]>>();
    for (int count = 0; count < PeerTraffic.BACKGROUND.connectionsMax(); count++) {
      held.add(one.calls().call(two.member(), OTHER, new byte[0], LONG).toCompletableFuture());
    }
    assertTrue(received.await(LONG.toSeconds(), TimeUnit.SECONDS));
    // These time out while all others still occupy their connections.
    var waiting = new ArrayList<CompletableFuture<byte[]>>();
    for (int count = 0; count < PeerTraffic.BACKGROUND.waitingMax() + 100; count++) {
      waiting.add(
          one.calls()
              .call(two.member(), OTHER, new byte[0], Duration.ofMillis(500))
              .toCompletableFuture());
    }
    assertTrue(waiting.stream().allMatch(call -> kindOf(call) == PeerException.Unreached.class));
    end.complete(new Answer.Whole(new byte[7]));
    assertTrue(held.stream().allMatch(call -> call.join().length == 7));
  }

  @Test
  void callAfterRestartReconnects() {
    assertArrayEquals(new byte[1], call(ECHO, new byte[1], LONG));
    two.server().close();
    assertEquals(PeerException.Unreached.class, failure(ECHO, LONG).getClass());
  }

  @Test
  void otherNodeAtAddressIsRejected() {
    var moved = PeerNode.member("n9", two.member().port());
    assertEquals(PeerException.Unreached.class, failure(moved, ECHO, LONG).getClass());
  }

  @Test
  void nodesOfOtherClustersAreRejected() {
    var theirs = PeerNode.authority(folder.resolve("theirs"));
    var otherCluster = new NodeName("c2", PeerNode.ZONE, "n2");
    try (var forged = new PeerNode(theirs, "n1");
        var other = new PeerNode(PeerNode.authority(folder.resolve("ours")), otherCluster)) {
      for (var stranger : new PeerNode[] {forged, other}) {
        var call = stranger.calls().call(two.member(), ECHO, new byte[1], LONG);
        assertEquals(PeerException.Unreached.class, kindOf(call.toCompletableFuture()));
        assertEquals(
            PeerException.Unreached.class, failure(stranger.member(), ECHO, LONG).getClass());
      }
    }
  }

  @Test
  void responsesOfAnyLengthAreStreamed() throws IOException {
    int pieces = 300;
    two.serve(
        PeerPath.SNAPSHOT,
        call ->
            CompletableFuture.completedFuture(
                new Answer.Streamed(
                    body -> {
                      for (int piece = 0; piece < pieces; piece++) {
                        var bytes = new byte[50_001];
                        Arrays.fill(bytes, (byte) piece);
                        body.write(bytes);
                      }
                    })));
    for (int round = 0; round < 3; round++) {
      try (var answer = one.calls().open(two.member(), "/snapshot/x", new byte[0], LONG)) {
        for (int piece = 0; piece < pieces; piece++) {
          var expected = new byte[50_001];
          Arrays.fill(expected, (byte) piece);
          assertArrayEquals(expected, answer.readNBytes(expected.length));
        }
        assertEquals(-1, answer.read());
      }
    }
  }

  @Test
  void failedStreamIsNotTreatedAsComplete() throws IOException {
    two.serve(
        PeerPath.BACKUP,
        call ->
            CompletableFuture.completedFuture(
                new Answer.Streamed(
                    body -> {
                      body.write(new byte[200_000]);
                      throw new IOException("disk");
                    })));
    try (var answer = one.calls().open(two.member(), OTHER, new byte[0], LONG)) {
      assertThrows(IOException.class, answer::readAllBytes);
    }
  }

  @Test
  void streamThatDoesNotBeginIsReportedAsLate() {
    two.serve(PeerPath.BACKUP, _ -> new CompletableFuture<>());
    var failed =
        assertThrows(
            PeerException.class, () -> one.calls().open(two.member(), OTHER, new byte[0], SHORT));
    assertEquals("node n2 did not answer in time", failed.getMessage());
  }

  @Test
  void rejectedStreamHasReason() {
    two.serve(PeerPath.BACKUP, call -> refuse(PeerRefusal.NOT_FOUND, "no such run"));
    var refused =
        assertThrows(
            PeerException.class, () -> one.calls().open(two.member(), OTHER, new byte[0], LONG));
    assertTrue(PeerRefusal.NOT_FOUND.caused(refused));
    assertEquals("no such run", refused.getMessage());
  }

  @Test
  void cancelledStreamsReleaseConnections() throws IOException {
    two.serve(
        PeerPath.BACKUP,
        call ->
            CompletableFuture.completedFuture(
                new Answer.Streamed(
                    body -> {
                      while (!Thread.currentThread().isInterrupted()) {
                        body.write(new byte[10_000]);
                      }
                    })));
    for (int count = 0; count < 2 * PeerTraffic.STREAMS.connectionsMax(); count++) {
      try (var answer = one.calls().open(two.member(), OTHER, new byte[0], LONG)) {
        assertEquals(5_000, answer.readNBytes(5_000).length);
      }
    }
  }

  @Test
  void invalidPathIsRejectedBeforeSending() {
    for (var path : new String[] {"", "x", "/a b", "/a\r\nX: y", "/\u00e9"}) {
      assertThrows(IllegalArgumentException.class, () -> call(path, new byte[0], LONG), path);
    }
  }

  private static CompletableFuture<Answer> refuse(PeerRefusal refusal, String message) {
    return CompletableFuture.completedFuture(new Answer.Refused(refusal, message));
  }

  private byte[] call(String path, byte[] body, Duration timeout) {
    return one.calls().call(two.member(), path, body, timeout).toCompletableFuture().join();
  }

  private PeerException failure(String path, Duration timeout) {
    return failure(two.member(), path, timeout);
  }

  private PeerException failure(Member to, String path, Duration timeout) {
    return failureOf(one.calls().call(to, path, new byte[1], timeout).toCompletableFuture());
  }

  private static Class<?> kindOf(CompletableFuture<byte[]> call) {
    return failureOf(call).getClass();
  }

  private static PeerException failureOf(CompletableFuture<byte[]> call) {
    var failed = assertThrows(CompletionException.class, call::join);
    return assertInstanceOf(PeerException.class, failed.getCause());
  }
}
