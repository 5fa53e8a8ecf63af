package coffer.node.cluster.recover;

import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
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
 * @param fenced the ids of the {@link Fence}
 * @param listed whether this node's rows, which may be stale, list the node with an id
 * @param confirmedAbsent whether the current rows lack it; fails without a quorum
 * @param applied the index of the last entry of the region that this node has applied
 * @param rootKeys the fingerprints of this node's root key and of those that it has replaced, by
 *     which the caller decides on its {@link KeyErasure}
 */
public record RemovalNotices(
    Supplier<Set<String>> fenced,
    Predicate<String> listed,
    Function<String, CompletionStage<Boolean>> confirmedAbsent,
    LongSupplier applied,
    List<String> rootKeys) {

  private static final String NOTICE = "removed";

  /** Shorter than the caller waits, which must get the fenced ids without a quorum too. */
  private static final long CONFIRMATION_SECONDS_MAX = 3;

  public Responder responder() {
    return Fence.FENCED.answerLater(
        (caller, appliedByCaller) ->
            isRemoved(caller.node(), appliedByCaller).thenApply(this::answer));
  }

  private List<String> answer(boolean removed) {
    if (removed) {
      throw PeerRefusal.GONE.because(NOTICE + " " + String.join(" ", rootKeys));
    }
    return List.copyOf(fenced.get());
  }

  /** The fingerprints in the message of a notice. Release 0.5.0 sends none. */
  static List<String> rootKeysIn(String notice) {
    return Stream.of(notice.split(" ")).skip(1).toList();
  }

  private CompletionStage<Boolean> isRemoved(String nodeId, OptionalLong appliedByCaller) {
    if (listed.test(nodeId) || appliedByCaller.isEmpty()) {
      return CompletableFuture.completedStage(false);
    }
    return confirmedAbsent
        .apply(nodeId)
        .handle(
            (absent, failure) ->
                failure == null && absent && applied.getAsLong() >= appliedByCaller.getAsLong())
        .toCompletableFuture()
        .completeOnTimeout(false, CONFIRMATION_SECONDS_MAX, TimeUnit.SECONDS);
  }
}
