package coffer.node.cluster.recover;

import coffer.node.peer.PeerHandler;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells a removed node of its removal when it asks for the {@link Fence}, as every node does at its
 * start and then each second while others do not call it. No record of the removal is needed: a
 * node that has once joined and has no member row now was removed.
 *
 * <p>The caller stops for good, so the missing row must be confirmed by a quorum. A node whose rows
 * are stale, or which was removed itself, cannot get that confirmation. Nodes that were put back to
 * a snapshot can, so the caller sends the index of the last region's entry that it has applied, and
 * a shorter history removes nobody.
 *
 * @param listed whether this node's rows, which may be stale, list the node with an id
 * @param confirmedAbsent whether the current rows lack it; fails without a quorum
 * @param applied the index of the last entry of the region that this node has applied
 * @param rootKeys the fingerprints of this node's root key and of those that it has replaced, by
 *     which the caller decides on its {@link KeyErasure}
 */
public record RemovalNotices(
    PeerHandler fence,
    Predicate<String> listed,
    Function<String, CompletionStage<Boolean>> confirmedAbsent,
    LongSupplier applied,
    List<String> rootKeys)
    implements PeerHandler {
  /** The status of the notice. */
  static final int REMOVED = 410;

  private static final String NOTICE = "removed";

  /** Shorter than the caller waits, which must get the fenced ids without a quorum too. */
  private static final long CONFIRMATION_SECONDS_MAX = 3;

  @Override
  public CompletionStage<Answer> handle(Call call) {
    var nodeId = call.caller().node();
    if (listed.test(nodeId)) {
      return fence.handle(call);
    }
    var body = new String(call.body(), StandardCharsets.UTF_8);
    return body.matches("[0-9]{1,18}")
        ? noticeIfRemoved(call, Long.parseLong(body))
        : fence.handle(call);
  }

  private String notice() {
    return NOTICE + " " + String.join(" ", rootKeys);
  }

  /** The fingerprints in the message of a notice. Release 0.5.0 sends none. */
  static List<String> rootKeysIn(String notice) {
    return Stream.of(notice.split(" ")).skip(1).toList();
  }

  private CompletionStage<Answer> noticeIfRemoved(Call call, long appliedByCaller) {
    return confirmedAbsent
        .apply(call.caller().node())
        .handle(
            (absent, failure) ->
                failure == null && absent && applied.getAsLong() >= appliedByCaller)
        .toCompletableFuture()
        .completeOnTimeout(false, CONFIRMATION_SECONDS_MAX, TimeUnit.SECONDS)
        .thenCompose(
            removed ->
                removed
                    ? CompletableFuture.completedStage(new Answer.Refused(REMOVED, notice()))
                    : fence.handle(call));
  }
}
