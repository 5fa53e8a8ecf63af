package coffer.node.start.event;

import coffer.node.admin.PauseRoutes;
import coffer.node.folder.FolderLocation;
import coffer.node.index.IndexNode;
import coffer.node.index.StorePause;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's part in the {@link StorePause}. One that starts from a copied folder holds still until
 * it knows whether the whole store is a copy. It is not if another node runs from its own folder:
 * then only this node has moved.
 */
public final class NodePause implements PeerHandler, PauseRoutes.Pause {
  private static final Logger LOG = LoggerFactory.getLogger(NodePause.class);

  /** Answered with 1 by a node whose folder is a copy that it has yet to judge, and else with 0. */
  private static final String PATH = "/copied/";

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
    peers.ifPresent(others -> others.server().register(PATH, this));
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
    var members = index.members().orElseThrow();
    var answers =
        members.all().stream()
            .filter(member -> !member.nodeId().equals(members.self().nodeId()))
            .map(member -> ask(peers.get().calls(), member))
            .toList();
    return answers.stream().map(CompletableFuture::join).toList();
  }

  private static CompletableFuture<Optional<Boolean>> ask(PeerCalls calls, Member member) {
    return calls
        .call(member, PATH, new byte[0], TIMEOUT)
        .thenApply(answer -> Optional.of(answer[0] == 1))
        .exceptionally(silent -> Optional.empty())
        .toCompletableFuture();
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    return CompletableFuture.completedFuture(
        new Answer.Whole(new byte[] {(byte) (copied ? 1 : 0)}));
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
