package coffer.node.storage;

import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.PeerStream;
import coffer.node.peer.Responders;
import coffer.node.storage.MemoryCluster.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** The calls between the nodes of a {@link MemoryCluster}. They run on the caller's thread. */
public final class MemoryNetwork implements FakePeerCalls {
  static final String CHUNKS = PeerPath.CHUNKS.text();

  /** The calls for chunks so far, without their prefix. */
  public final List<String> paths = new ArrayList<>();

  /** Gets the node and the path of each call, before the call is carried out. */
  public BiConsumer<Node, String> beforeCall = (_, _) -> {};

  /** The same after the answer has been made, but before the caller gets it. */
  public BiConsumer<Node, String> answered = (_, _) -> {};

  /** How starting nodes refuse the calls that they do not serve yet. */
  public PeerRefusal refusal = PeerRefusal.STARTING;

  private final MemoryCluster cluster;

  MemoryNetwork(MemoryCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the number of {@link #paths} that begin so. */
  public long calls(String prefix) {
    return paths.stream().filter(path -> path.startsWith(prefix)).count();
  }

  @Override
  public boolean reachable(Member member) {
    return !cluster.node(member.nodeId()).silent;
  }

  @Override
  public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
    record(path);
    return deliver(to, path, body);
  }

  /** A stream's calls are recorded when they are made, although each waits for the one before. */
  @Override
  public PeerStream stream(Member to) {
    FakePeerCalls unrecorded = (_, path, body, _) -> deliver(to, path, body);
    var inTurn = unrecorded.stream(to);
    return (path, body, timeout, array) -> {
      record(path);
      return inTurn.call(path, body, timeout, array);
    };
  }

  private void record(String path) {
    if (path.startsWith(CHUNKS)) {
      paths.add(path.substring(CHUNKS.length()));
    }
  }

  private CompletionStage<byte[]> deliver(Member to, String whole, byte[] body) {
    var node = cluster.node(to.nodeId());
    var route = PeerPath.of(whole).orElseThrow();
    var tail = whole.substring(route.text().length());
    var path = whole.substring(whole.indexOf('/', 1) + 1);
    beforeCall.accept(node, path);
    var failure = failure(node, route, path);
    if (failure.isPresent()) {
      return CompletableFuture.failedFuture(failure.get());
    }
    var turn = new CompletableFuture<Void>();
    if (node.hangs.test(path)) {
      node.hanging.add(turn);
    } else {
      turn.complete(null);
    }
    // The body is read only in the call's turn, as by a slow connection.

    var answer =
        turn.thenCompose(
                _ ->
                    node.handlers
                        .get(route)
                        .handle(new PeerHandler.Call(Responders.SOME_NODE, tail, body.clone())))
            .thenApply(Responders::body);
    answered.accept(node, path);
    return answer;
  }

  private Optional<PeerException> failure(Node node, PeerPath route, String path) {
    if (node.down) {
      return Optional.of(new PeerException.Unreached("down"));
    }
    if (!node.handlers.containsKey(route) || (node.starting && route != PeerPath.CHUNKS)) {
      return Optional.of(PeerException.of(refusal, ""));
    }

    if (node.busy.test(path)) {
      return Optional.of(PeerException.of(PeerRefusal.BUSY, "refused"));
    }
    return node.refuses.test(path)
        ? Optional.of(PeerException.of(PeerRefusal.UNAVAILABLE, "storage"))
        : Optional.empty();
  }
}
