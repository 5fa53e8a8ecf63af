package coffer.node.storage.repair;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.placement.ClusterView;
import coffer.node.storage.rebuild.Source;
import coffer.node.storage.repair.RepairHandler.Question;
import coffer.node.storage.repair.RepairHandler.Word;
import coffer.node.storage.replica.Pieces;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The calls to the {@link RepairHandler} of any node, this one or another. */
final class RepairCalls {
  private static final Duration SHORT = Duration.ofSeconds(3);
  private static final Duration BUSY = Duration.ofSeconds(15);
  private static final Duration LONG = Duration.ofSeconds(30);

  private final PeerCalls peers;
  private final Pieces pieces;
  private final ClusterView view;
  private final RepairHandler own;

  RepairCalls(PeerCalls peers, Pieces pieces, ClusterView view, RepairHandler own) {
    this.peers = peers;
    this.pieces = pieces;
    this.view = view;
    this.own = own;
  }

  /**
   * Asks a node to confirm that it holds pieces, and returns those that it confirms. A node that
   * does not answer confirms none.
   */
  CompletableFuture<List<Word>> confirm(Member node, List<Question> located) {
    var words = new ConcurrentLinkedQueue<Word>();
    var done = CompletableFuture.allOf();
    for (var some :
        located.stream().gather(Gatherers.windowFixed(RepairHandler.PIECES_MAX)).toList()) {
      done =
          done.thenCompose(
                  before ->
                      call(node, RepairHandler.CONFIRM, some.stream().map(Question::line), LONG))
              .thenAccept(lines -> lines.stream().map(Word::parse).forEach(words::add));
    }
    return done.handle((all, failed) -> List.copyOf(words));
  }

  /**
   * Asks the reachable nodes how many drives they have. The timeout is long, because a node that
   * does not answer counts as absent, and all conversions then wait. Blocks.
   */
  DriveCounts drives() {
    var nodes = new ConcurrentHashMap<String, DriveCounts.OfNode>();
    view.all().stream()
        .filter(node -> pieces.isSelf(node) || peers.reachable(node))
        .map(
            node ->
                drives(node)
                    .thenAccept(its -> its.ifPresent(told -> nodes.put(node.nodeId(), told))))
        .toList()
        .forEach(CompletableFuture::join);
    return new DriveCounts(Map.copyOf(nodes));
  }

  private CompletableFuture<Optional<DriveCounts.OfNode>> drives(Member node) {
    return call(node, RepairHandler.DRIVES, Stream.of(), BUSY)
        .thenApply(
            lines ->
                Optional.of(
                    new DriveCounts.OfNode(
                        Integer.parseInt(lines.get(0)), Integer.parseInt(lines.get(1)))))
        .exceptionally(_ -> Optional.empty());
  }

  /**
   * Asks a node to check a piece that seemed damaged. A failure of the call is ignored. Never
   * blocks.
   */
  void doubt(Source source) {
    var _ = call(source.node(), RepairHandler.DOUBT, Stream.of(source.piece().text()), SHORT);
  }

  private CompletableFuture<List<String>> call(
      Member node, String name, Stream<String> lines, Duration timeout) {
    var body = lines.collect(Collectors.joining("\n")).getBytes(StandardCharsets.UTF_8);
    return CompletableFuture.completedFuture(node)
        .thenCompose(
            to ->
                pieces.isSelf(to)
                    ? own.handle(name, body)
                        .thenApply(answer -> ((PeerHandler.Answer.Whole) answer).body())
                    : peers.call(to, RepairHandler.PATH + name, body, timeout))
        .thenApply(answer -> new String(answer, StandardCharsets.UTF_8).lines().toList());
  }
}
