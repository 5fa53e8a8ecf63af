package coffer.node.start.event;

import coffer.node.admin.PauseRoutes;
import coffer.node.folder.FolderLocation;
import coffer.node.index.IndexNode;
import coffer.node.index.StorePause;
import coffer.node.peer.PeerPath;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's part in the {@link StorePause}. One that starts from a copied folder holds still until
 * it knows whether the whole store is a copy. It is not if another node runs from its own folder:
 * then only this node has moved.
 */
public final class NodePause implements PauseRoutes.Pause {
  private static final Logger LOG = LoggerFactory.getLogger(NodePause.class);

  /** Whether the node's folder is a copy that it has yet to judge. */
  private static final PeerRoute<Nothing, Boolean> IS_COPY =
      new PeerRoute<>(
          PeerPath.FOLDER_IS_COPY, BodyCodec.EMPTY, BodyCodec.FLAG, Duration.ofSeconds(5));

  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** What a node with a copied folder makes of the answers of the others. */
  enum Finding {
    STORE_IS_COPY,
    NODE_HAS_MOVED,
    UNKNOWN;

    /**
     * @param copied of each other node; empty if it is silent
     */
    static Finding of(List<Optional<Boolean>> copied) {
      if (copied.contains(Optional.of(false))) {
        return NODE_HAS_MOVED;
      }
      return copied.isEmpty() || copied.contains(Optional.of(true)) ? STORE_IS_COPY : UNKNOWN;
    }
  }

  private final IndexNode index;
  private final StorePause stored;
  private final FolderLocation location;
  private final Optional<NodeQueues.Peers> peers;
  private volatile boolean copied;

  /**
   * @param peers empty for a standalone node
   */
  public NodePause(IndexNode index, Path folder, Optional<NodeQueues.Peers> peers) {
    this.index = index;
    this.peers = peers;
    stored = new StorePause(index.keyRing(), index.index());
    location = new FolderLocation(folder);
  }

  /** Looks at the folder. Blocks; a standalone node knows its state when this returns. */
  public void start(Workers workers) {
    // A store that takes no writes neither sends nor expires anything.
    if (index.isReadOnly()) {
      return;
    }
    try {
      copied = location.isCopy();
    } catch (IOException unreadable) {
      LOG.warn("cannot tell whether {} is a copy, so it counts as one", location.folder());
      copied = true;
    }
    peers.ifPresent(others -> others.server().serve(IS_COPY.answerNow((_, _) -> copied)));
    var worker = workers.add("location of the data folder", this::judge).retrying(RETRY);
    if (peers.isEmpty()) {
      worker.runNow(TIMEOUT);
    } else {
      worker.wake();
    }
  }

  /** Whether webhooks, replication and expiry must wait. Never blocks. */
  public boolean isInForce() {
    return copied || stored.isInForce();
  }

  private Duration judge() throws IOException {
    if (copied) {
      var finding = Finding.of(askOthers());
      if (finding == Finding.UNKNOWN) {
        return RETRY;
      }
      conclude(finding);
    }
    synchronized (this) {
      location.record();
    }
    return Worker.DONE;
  }

  private synchronized void conclude(Finding finding) {
    // Also for a pause that another node has just begun.
    index.regionCaughtUp().toCompletableFuture().join();
    if (copied && finding == Finding.STORE_IS_COPY) {
      stored.begin("copy");
    }
    copied = false;
  }

  private List<Optional<Boolean>> askOthers() {
    if (peers.isEmpty()) {
      return List.of();
    }
    return IS_COPY
        .askAll(peers.get().calls(), index.members().orElseThrow().others(), Nothing.NOTHING)
        .join()
        .map((_, isCopy) -> Optional.of(isCopy), (_, _) -> Optional.empty());
  }

  @Override
  public boolean isRestoring() {
    return stored.isRestoring();
  }

  @Override
  public synchronized boolean end() throws IOException {
    index.regionCaughtUp().toCompletableFuture().join();
    boolean wasCopied = copied;
    if (wasCopied) {
      location.record();
      copied = false;
    }
    return stored.end() || wasCopied;
  }
}
