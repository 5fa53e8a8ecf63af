package coffer.node.storage.repair;

import coffer.node.peer.LoopbackCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.route.Nothing;
import coffer.node.storage.rebuild.Source;
import coffer.node.storage.repair.RepairHandler.Question;
import coffer.node.storage.repair.RepairHandler.Word;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Gatherers;

/** The calls to the {@link RepairHandler} of any node, this one or another. */
final class RepairCalls {
  private final PeerCalls calls;
  private final ClusterView view;

  RepairCalls(PeerCalls peers, ClusterView view, RepairHandler own) {
    calls = new LoopbackCalls(view.self(), own.responders(), peers);
    this.view = view;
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
          done.thenCompose(_ -> RepairHandler.CONFIRM.ask(calls, node, some))
              .thenAccept(words::addAll);
    }
    return done.handle((all, failed) -> List.copyOf(words));
  }

  /** Asks the reachable nodes how many drives they have. Blocks. */
  DriveCounts drives() {
    var nodes = view.all().stream().filter(calls::reachable).toList();
    var replies = RepairHandler.DRIVES.askAll(calls, nodes, Nothing.NOTHING).join();
    return new DriveCounts(Map.copyOf(replies.byNodeId()));
  }

  /**
   * Asks a node to check a piece that seemed damaged. A failure of the call is ignored. Never
   * blocks.
   */
  void doubt(Source source) {
    var _ = RepairHandler.RECHECK.ask(calls, source.node(), List.of(source.piece().text()));
  }
}
