package coffer.node.cluster.recover;

import coffer.node.index.IndexNode;
import coffer.node.peer.PeerCalls;
import coffer.node.runtime.dispatch.RepeatedTask;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The task that keeps a running node's {@link Fence} current, by asking one other node at a time.
 * It removes fenced nodes from the members, and stops this node if it was only cut off when it was
 * fenced.
 */
public final class FenceWatch implements AutoCloseable {
  private static final long PAUSE_S = 1;

  private final Fence fence;
  private final IndexNode index;
  private final PeerCalls calls;
  private final Runnable restart;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("coffer-fence").daemon().factory());
  private int turn;

  /**
   * @param restart restarts the node, which a fenced one refuses
   */
  public FenceWatch(Fence fence, IndexNode index, PeerCalls calls, Runnable restart) {
    this.fence = fence;
    this.index = index;
    this.calls = calls;
    this.restart = restart;
    thread.scheduleWithFixedDelay(
        new RepeatedTask("checking for fenced nodes", this::check),
        PAUSE_S,
        PAUSE_S,
        TimeUnit.SECONDS);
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
    fence.learnFrom(List.of(others.get(turn)), calls, self);
    if (index.replicas().getFirst().log().leadership().leader()) {
      others.stream()
          .filter(member -> Fence.covers(fence.ids(), member))
          .forEach(member -> index.remove(member.nodeId()).toCompletableFuture().join());
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
