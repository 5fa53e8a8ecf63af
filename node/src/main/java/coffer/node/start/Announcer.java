package coffer.node.start;

import coffer.kms.stage.Reason;
import coffer.node.index.IndexNode;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The task that keeps this node's member row as the node is configured. */
final class Announcer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Announcer.class);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final PeerEndpoint peering;
  private final IndexNode index;
  private final Semaphore due = new Semaphore(1);
  private final Thread thread = Thread.ofVirtual().name("coffer-announcer").unstarted(this::run);

  Announcer(PeerEndpoint peering, IndexNode index) {
    this.peering = peering;
    this.index = index;
  }

  void start() {
    // Rows that catch up may show where a copy of this node has run meanwhile.
    index.events().onMembers(_ -> review());
    thread.start();
  }

  /** Has the row compared soon. Never blocks. */
  void review() {
    due.release();
  }

  private void run() {
    try {
      for (boolean first = true; ; first = false) {
        due.acquire();
        due.drainPermits();
        // A node that was removed while it ran must not add itself again.
        while ((first || index.known()) && !announced()) {
          Thread.sleep(PAUSE);
        }
      }
    } catch (InterruptedException closing) {
      LOG.debug("no more announcements");
    }
  }

  private boolean announced() throws InterruptedException {
    var self = peering.self();
    if (index.members().orElseThrow().describe(self)) {
      return true;
    }
    if (!peering.isAccepted() && !index.replicas().getFirst().log().leadership().leader()) {
      return false;
    }
    try {
      index.announce(self).toCompletableFuture().get(15, TimeUnit.SECONDS);
      return true;
    } catch (ExecutionException | TimeoutException | RuntimeException failed) {
      LOG.info("cannot announce this node to the cluster yet: {}", Reason.of(failed));
      return false;
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
