package coffer.node.peer.level;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Both sides of the question for a node's feature level. */
public final class LevelCalls {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final BodyCodec<Integer> ONE_BYTE =
      new BodyCodec<>(level -> new byte[] {level.byteValue()}, body -> Byte.toUnsignedInt(body[0]));

  private static final PeerRoute<Nothing, Integer> LEVEL =
      new PeerRoute<>(PeerPath.LEVEL, BodyCodec.EMPTY, ONE_BYTE, TIMEOUT);

  /** Release 0.5.0 asks for single features by name, and takes any reply for a yes. */
  private static final PeerRoute<Nothing, Integer> FEATURE =
      new PeerRoute<>(PeerPath.FEATURE, BodyCodec.EMPTY, ONE_BYTE, TIMEOUT);

  private LevelCalls() {}

  public static List<Responder> responders() {
    return Stream.of(LEVEL, FEATURE)
        .map(route -> route.answerNow((_, _) -> FeatureLevel.OWN.number()))
        .toList();
  }

  /** The level of a node; the lowest if it does not know the question. Fails without an answer. */
  public static CompletionStage<Integer> ask(Member member, PeerCalls calls) {
    return LEVEL
        .ask(calls, member, Nothing.NOTHING)
        .exceptionallyCompose(
            failure ->
                PeerRefusal.NOT_FOUND.caused(failure)
                    ? CompletableFuture.completedStage(Levels.FIRST)
                    : CompletableFuture.failedStage(failure));
  }
}
