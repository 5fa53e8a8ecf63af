package coffer.node.cluster.recover;

import coffer.node.index.IndexNode;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.RoutineCalls;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The task that keeps a running node's {@link Fence} current, by asking one other node at a time.
 * It removes fenced nodes from the members, and stops this node once it learns that it was fenced
 * or removed. That takes one more run, in which the node can still answer the command that has
 * removed it.
 */
public final class FenceWatch {
  private static final long OWN_READ_SECONDS_MAX = 2;

  private final Fence fence;
  private final IndexNode index;
  private final PeerCalls calls;
  private final KeyErasure erasure;
  private final Runnable restart;
  private int turn;

  /**
   * @param restart restarts the node, which a fenced one refuses
   */
  public FenceWatch(
      Fence fence, IndexNode index, PeerCalls calls, KeyErasure erasure, Runnable restart) {
    this.erasure = erasure;
    this.fence = fence;
    this.index = index;
    this.calls = calls;
    this.restart = restart;
  }

  public Worker start(RoutineCalls routine, Workers workers) {
    return workers.every(Duration.ofSeconds(1), "checking for fenced nodes", () -> check(routine));
  }

  /**
   * Asks all other nodes that answer, before this one serves clients. Blocks.
   *
   * @throws coffer.node.config.StartException if it has been removed
   */
  public void requireMember(List<Member> others) {
    ask(others.stream().filter(calls::reachable).toList());
    fence.requireAdmitted();
  }

  private void ask(List<Member> others) {
    var self = index.members().orElseThrow().self();
    long applied = index.replicas().getFirst().rows().applied().index();
    var notices = fence.learnFrom(others, calls, self, OptionalLong.of(applied));
    if (!notices.isEmpty() && !quorumLists(self)) {
      // The erasure comes first, since a node that is fenced never gets a notice again.
      erasure.runIfKeyIsAmong(
          notices.stream().map(RemovalNotices::rootKeysIn).flatMap(List::stream).toList());
      fence.add(List.of(self.nodeId()));
    }
  }

  /**
   * Whether this node's own quorum contradicts a notice of its removal. The notice then comes from
   * another history, such as that of a first node which was put back to when it was alone.
   */
  private boolean quorumLists(Member self) {
    return index
        .lacksMember(self.nodeId())
        .handle((absent, failure) -> failure == null && !absent)
        .toCompletableFuture()
        .completeOnTimeout(false, OWN_READ_SECONDS_MAX, TimeUnit.SECONDS)
        .join();
  }

  private void check(RoutineCalls routine) {
    if (fence.refusal().isPresent()) {
      restart.run();
      return;
    }
    var others = index.members().orElseThrow().others();
    if (others.isEmpty()) {
      return;
    }
    if (routine.areDue(others)) {
      turn = (turn + 1) % others.size();
      ask(List.of(others.get(turn)));
    }
    if (index.replicas().getFirst().log().leadership().leader()) {
      others.stream()
          .filter(member -> Fence.covers(fence.ids(), member))
          .forEach(
              member -> index.memberChanges().remove(member.nodeId()).toCompletableFuture().join());
    }
  }
}
