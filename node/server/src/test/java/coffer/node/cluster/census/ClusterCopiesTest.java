package coffer.node.cluster.census;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.SlotTable;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.quarantine.CountingBlobList;
import coffer.node.storage.repair.LocalCopies;
import coffer.worker.Workers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The questions to a node that is starting: it serves chunks, but has no handler for the census.
 */
final class ClusterCopiesTest {
  private static final String BLOB = "03" + "a".repeat(30);

  private final MemoryCluster cluster = new MemoryCluster(1, 2);
  private final MemoryCluster.Node self = cluster.nodes.getFirst();
  private final MemoryCluster.Node other = cluster.nodes.getLast();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void refusalOfAStartingNodeIsNoEvidence(boolean withLayout) {
    other.disk.blobs.put(BLOB, List.of(new byte[1]));
    var layout = new Layout(1, SlotTable.of(1, (_, _) -> other.member.nodeId()), Optional.empty());
    var copies = refusedCopies(withLayout ? Map.of(new Scope.Region(), layout) : Map.of());
    var absent = "03" + "b".repeat(30);
    for (var blob : List.of(BLOB, absent)) {
      assertRefused(copies.pieces(other.member, List.of(blob)));
      assertRefused(copies.readablePieces(other.member, List.of(blob)));
      assertRefused(copies.verify(other.member, blob, 0));
    }
  }

  private static void assertRefused(CompletionStage<?> answer) {
    var failure = assertThrows(CompletionException.class, answer.toCompletableFuture()::join);
    assertTrue(PeerRefusal.STARTING.caused(failure), failure::toString);
  }

  private ClusterCopies refusedCopies(Map<Scope, Layout> layouts) {
    FakePeerCalls starting =
        (_, _, _, _) -> CompletableFuture.failedStage(PeerException.of(PeerRefusal.STARTING, ""));
    var view = ClusterView.of(self, () -> new ClusterMap(self.all(), Set.of(), layouts));
    var own =
        new OwnCopies(
            self.disk,
            new LocalCopies(self.disk, Optional.empty(), new Workers()),
            new OwnShare(List.of(), new CountingBlobList(List::of), view));
    return new ClusterCopies(own, view, starting);
  }
}
