package coffer.node.peer.level;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.Traffic;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Both sides of the question for a node's feature level. The answer is one byte. */
public final class LevelCalls implements PeerHandler {
  /** Release 0.5.0 also asks here for single features by name. This release has them all. */
  public static final String PATH = "/features/";

  private static final int NOT_FOUND = 404;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  @Override
  public CompletionStage<Answer> handle(Call call) {
    var level = new byte[] {(byte) FeatureLevel.OWN.number()};
    return CompletableFuture.completedStage(new Answer.Whole(level));
  }

  /** The level of a node; the lowest if it does not know the question. Fails without an answer. */
  public static CompletionStage<Integer> ask(Member member, PeerCalls calls) {
    return calls
        .call(member, Traffic.LEVEL, new byte[0], TIMEOUT)
        .thenApply(answer -> Byte.toUnsignedInt(answer[0]))
        .exceptionallyCompose(
            failure ->
                PeerException.hasStatus(failure, NOT_FOUND)
                    ? CompletableFuture.completedStage(Levels.FIRST)
                    : CompletableFuture.failedStage(failure));
  }
}
