package coffer.node.peer.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.node.peer.LoopbackCalls;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerNode;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of routes, each to another node over loopback and to the own node within the process. */
@Timeout(60)
final class PeerRouteTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final String SECRET = "secret";

  private record Sum(int left, int right) {}

  private static final PeerRoute<Sum, Integer> ADD =
      new PeerRoute<>(
          PeerPath.BACKUP, BodyCodec.json(Sum.class), BodyCodec.json(Integer.class), TIMEOUT);

  /** The same path, for a side that does not keep to the codecs. */
  private static final PeerRoute<String, String> RAW =
      new PeerRoute<>(PeerPath.BACKUP, BodyCodec.TEXT, BodyCodec.TEXT, TIMEOUT);

  private static final Sum SUM = new Sum(1, 2);

  private final PeerNode own;
  private final PeerNode other;
  private PeerCalls calls;

  PeerRouteTest(@TempDir Path folder) {
    var authority = PeerNode.authority(folder);
    own = new PeerNode(authority, "own");
    other = new PeerNode(authority, "other");
    calls = new LoopbackCalls(own.member(), List.of(), own.calls());
  }

  @AfterEach
  void stop() {
    own.close();
    other.close();
  }

  private void serve(Responder responder) {
    other.server().serve(responder);
    calls = new LoopbackCalls(own.member(), List.of(responder), own.calls());
  }

  private <Q, A> PeerReplies<A> askBoth(PeerRoute<Q, A> route, Q request) {
    return route.askAll(calls, List.of(own.member(), other.member()), request).join();
  }

  private static void assertBoth(Predicate<PeerException> expected, PeerReplies<?> replies) {
    assertEquals(2, replies.failures().size(), replies::toString);
    for (var failed : replies.failures()) {
      assertTrue(expected.test(failed.failure()), failed::toString);
    }
  }

  @Test
  void handlerGetsTheCallerAndTheRequest() {
    serve(RAW.answerBlocking((caller, text) -> caller.node() + " says " + text));
    assertEquals(List.of("own says é", "own says é"), askBoth(RAW, "é").values());
  }

  @Test
  void membersOfALaterReleaseAreIgnored() {
    serve(ADD.answerNow((_, sum) -> sum.left() + sum.right()));
    var later = "{\"left\":1,\"right\":2,\"later\":true}";
    assertEquals(List.of("3", "3"), askBoth(RAW, later).values());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "[]", SECRET, "{\"left\":\"" + SECRET + "\"}"})
  void malformedRequestIsRefusedAndNotQuoted(String body) {
    serve(ADD.answerNow((_, _) -> 0));
    var replies = askBoth(RAW, body);
    assertBoth(PeerRefusal.MALFORMED::caused, replies);
    assertFalse(replies.toString().contains(SECRET), replies::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", SECRET})
  void malformedReplyIsUnreadableAndNotQuoted(String body) {
    serve(RAW.answerNow((_, _) -> body));
    var replies = askBoth(ADD, SUM);
    assertBoth(
        failure -> failure instanceof PeerException.Unreadable && failure.getCause() == null,
        replies);
    assertFalse(replies.toString().contains(SECRET), replies::toString);
  }

  @Test
  void linesBeyondTheLimitAreRefused() {
    var two = BodyCodec.<String>lines(2, line -> line, line -> line);
    serve(new PeerRoute<>(PeerPath.BACKUP, two, two, TIMEOUT).answerNow((_, lines) -> lines));
    assertEquals(List.of("a\nb", "a\nb"), askBoth(RAW, "a\nb").values());
    assertBoth(PeerRefusal.MALFORMED::caused, askBoth(RAW, "a\nb\nc"));
  }

  @Test
  void pathWithoutResponderIsStarting() {
    assertBoth(PeerRefusal.STARTING::caused, askBoth(ADD, SUM));
  }

  @Test
  void refusalArrivesFromEveryKindOfHandler() {
    var refusal = PeerRefusal.CONFLICT.because("not now");
    PeerRoute.Handler<Sum, Integer> refusing =
        (_, _) -> {
          throw refusal;
        };
    for (var responder :
        List.of(
            ADD.answerNow(refusing),
            ADD.answerBlocking(refusing),
            ADD.answerLater((_, _) -> CompletableFuture.failedStage(refusal)),
            ADD.answerNow(refusing).refusingFailures(_ -> PeerRefusal.BUSY.because("")))) {
      serve(responder);
      assertBoth(
          failure -> PeerRefusal.CONFLICT.caused(failure) && "not now".equals(failure.getMessage()),
          askBoth(ADD, SUM));
    }
  }

  /** Otherwise the caller of a node that was fenced would stop for good. */
  @Test
  void refusalOfAThirdNodeDoesNotPassForThatOfTheHandler() {
    var third = PeerException.of(PeerRefusal.FENCED, "");
    serve(ADD.answerLater((_, _) -> CompletableFuture.failedStage(third)));
    assertBoth(PeerException.Unanswered.class::isInstance, askBoth(ADD, SUM));
  }

  @Test
  void failureOfAHandlerIsAnUnknownOutcomeUnlessItIsMadeARefusal() {
    var failing =
        ADD.answerNow(
            (_, _) -> {
              throw new IOException("disk");
            });
    serve(failing);
    assertBoth(PeerException.Unanswered.class::isInstance, askBoth(ADD, SUM));
    serve(failing.refusingFailures(cause -> PeerRefusal.UNAVAILABLE.because(Reason.of(cause))));
    assertBoth(
        failure -> PeerRefusal.UNAVAILABLE.caused(failure) && "disk".equals(failure.getMessage()),
        askBoth(ADD, SUM));
  }

  @Test
  void callThatFindsNoThreadIsBusy() {
    var threads = Executors.newSingleThreadExecutor();
    threads.close();
    serve(ADD.answerOn(threads, (_, _) -> 0));
    assertBoth(PeerRefusal.BUSY::caused, askBoth(ADD, SUM));
  }

  @Test
  void allNodesAreAskedAtOnceAndListedInTheirOrder() throws IOException {
    var arrived = new CountDownLatch(2);
    var both = new CompletableFuture<Integer>();
    serve(
        ADD.answerLater(
            (_, _) -> {
              arrived.countDown();
              if (arrived.getCount() == 0) {
                both.complete(3);
              }
              return both;
            }));
    var down = PeerNode.member("down", FreePorts.one());
    var replies = ADD.askAll(calls, List.of(other.member(), down, own.member()), SUM).join();
    assertEquals(
        List.of("other 3", "down Unreached", "own 3"),
        replies.map(
            (node, sum) -> node.nodeId() + " " + sum,
            (node, failure) -> node.nodeId() + " " + failure.getClass().getSimpleName()));
  }

  @Test
  void streamHasItsRequestInThePath() throws IOException {
    var route =
        new StreamRoute<Integer>(
            PeerPath.SNAPSHOT, RequestCodec.inPath(String::valueOf, Integer::valueOf), TIMEOUT);
    serve(route.answerNow((_, length) -> out -> out.write(new byte[length])));
    try (var reply = route.open(calls, other.member(), 100_000)) {
      assertEquals(100_000, reply.readAllBytes().length);
    }
    var refused =
        assertThrows(
            PeerException.class,
            () -> calls.open(other.member(), "/snapshot/many", new byte[0], TIMEOUT));
    assertTrue(PeerRefusal.MALFORMED.caused(refused));
  }
}
