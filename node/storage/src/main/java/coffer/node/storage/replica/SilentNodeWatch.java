package coffer.node.storage.replica;

import coffer.node.peer.Member;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * The watch for nodes that stop while an upload of copies waits for its client. A node that
 * restarts forgets its unfinished replica, and all nodes may have done so before a slow client
 * sends the next chunk. If the blob learns of the first ones in time, it can start again from the
 * replicas that are left.
 */
record SilentNodeWatch(ReplicatedBlob blob, Predicate<Member> reachable, Stragglers.Timer timer) {
  static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /**
   * The nodes of a blob that waits for its client.
   *
   * @param holders the node of each replica that has not been dropped
   * @param candidates the nodes that could take a replica if the blob started again
   */
  record IdleBlob(List<Member> holders, List<Member> candidates, CopyQuorum quorum) {}

  /** Polls the blob's nodes until it has ended. */
  void pollLater() {
    timer.unless(blob.remains().toCompletableFuture(), POLL_INTERVAL.toNanos(), this::poll);
  }

  private void poll() {
    if (blob.isOpen()) {
      blob.dropWhileIdle(this::nodesToDrop);
      pollLater();
    }
  }

  /** A silent node may only be cut off, so its replica stays unless the blob can do without it. */
  private List<Member> nodesToDrop(IdleBlob idle) {
    var silent = idle.holders.stream().filter(reachable.negate()).toList();
    boolean canStartAgain =
        !silent.isEmpty()
            && silent.size() < idle.holders.size()
            && idle.quorum.holds(idle.candidates.stream().filter(reachable).toList());
    return canStartAgain ? silent : List.of();
  }
}
