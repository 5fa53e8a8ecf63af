package coffer.node.cluster.recover;

import coffer.node.index.IndexNode;
import coffer.node.peer.PeerCalls;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.List;

/**
 * The task that keeps a running node's {@link Fence} current, by asking one other node at a time.
 * It removes fenced nodes from the members, and stops this node once it learns that it was fenced
 * or removed. That takes one more run, in which the node can still answer the command that has
 * removed it.
 */
public final class FenceWatch {

  private final Fence fence;
  private final IndexNode index;
  private final PeerCalls calls;
  private final Runnable restart;
  private int turn;

  /**
   * @param restart restarts the node, which a fenced one refuses
   */
  public FenceWatch(Fence fence, IndexNode index, PeerCalls calls, Runnable restart) {
    this.fence = fence;
    this.index = index;
    this.calls = calls;
    this.restart = restart;
  }

  public Worker start(Workers workers) {
    return workers.every(Duration.ofSeconds(1), "checking for fenced nodes", this::check);
  }

  private void check() {
    if (fence.refusal().isPresent()) {
      restart.run();
      return;
    }
    var members = index.members().orElseThrow();
    var self = members.self();
    var others =
        members.all().stream().filter(each -> !each.nodeId().equals(self.nodeId())).toList();
    if (others.isEmpty()) {
      return;
    }
    turn = (turn + 1) % others.size();
    fence.learnFrom(List.of(others.get(turn)), calls, self, /* joined= */ true);
    if (index.replicas().getFirst().log().leadership().leader()) {
      others.stream()
          .filter(member -> Fence.covers(fence.ids(), member))
          .forEach(member -> index.remove(member.nodeId()).toCompletableFuture().join());
    }
  }
}
