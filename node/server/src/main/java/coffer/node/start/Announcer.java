package coffer.node.start;

import coffer.node.index.IndexNode;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The worker that keeps this node's member row as the node is configured. */
final class Announcer {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final PeerEndpoint peering;
  private final IndexNode index;
  private final Worker worker;
  private boolean first = true;

  Announcer(PeerEndpoint peering, IndexNode index, Workers workers) {
    this.peering = peering;
    this.index = index;
    worker = workers.add("announcement of this node", this::announce).retrying(PAUSE).quietly();
  }

  /** Has the row compared soon. Never blocks. */
  void review() {
    worker.wake();
  }

  private Duration announce() throws ExecutionException, InterruptedException, TimeoutException {
    var self = peering.self();
    // A node that was removed while it ran must not add itself again.
    if ((first || index.known()) && !index.members().orElseThrow().describe(self)) {
      if (!peering.isAccepted() && !index.replicas().getFirst().log().leadership().leader()) {
        return PAUSE;
      }
      index.memberChanges().announce(self).toCompletableFuture().get(15, TimeUnit.SECONDS);
    }
    first = false;
    return Worker.IDLE;
  }
}
