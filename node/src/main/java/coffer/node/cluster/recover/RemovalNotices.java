package coffer.node.cluster.recover;

import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerServer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Tells a removed node that it is fenced when it asks for the {@link Fence}, as every node does at
 * its start and then each second. No record of the removal is needed: a node that has once joined
 * and has no member row now was removed.
 *
 * <p>The caller stops for good, so the missing row must be confirmed by a quorum. A node whose rows
 * are stale, or which was removed itself, cannot get that confirmation.
 *
 * @param listed whether this node's rows, which may be stale, list the node with an id
 * @param confirmedAbsent whether the current rows lack it; fails without a quorum
 * @param actsAsMember whether it has tried a call that a joining node does not make
 */
public record RemovalNotices(
    PeerHandler fence,
    Predicate<String> listed,
    Function<String, CompletionStage<Boolean>> confirmedAbsent,
    Predicate<String> actsAsMember)
    implements PeerHandler {
  /** Shorter than the caller waits, which must get the fenced ids without a quorum too. */
  private static final long CONFIRMATION_SECONDS_MAX = 3;

  @Override
  public CompletionStage<Answer> handle(Call call) {
    var nodeId = call.caller().node();
    if (listed.test(nodeId) || !hasJoined(call)) {
      return fence.handle(call);
    }
    return confirmedAbsent
        .apply(nodeId)
        .exceptionally(_ -> false)
        .toCompletableFuture()
        .completeOnTimeout(false, CONFIRMATION_SECONDS_MAX, TimeUnit.SECONDS)
        .thenCompose(
            removed ->
                removed
                    ? CompletableFuture.completedStage(new Answer.Refused(403, PeerServer.FENCED))
                    : fence.handle(call));
  }

  /** Releases up to 0.4.0 send no body, whether they have joined or not. */
  private boolean hasJoined(Call call) {
    return call.body().length == 0
        ? actsAsMember.test(call.caller().node())
        : new String(call.body(), StandardCharsets.UTF_8).equals(Fence.JOINED);
  }
}
