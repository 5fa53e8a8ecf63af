package coffer.node.storage.piece;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.placement.PieceId;
import coffer.node.storage.Invariant;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.SharedArray;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class AbandonCheckTest {
  private final MemoryCluster cluster = new MemoryCluster(1, 3);
  private final MemoryCluster.Node gateway = cluster.node(0);
  private final PieceOpener writers =
      new PieceOpener(gateway.disk, gateway.calls, gateway.member, false);
  private final String blobId = gateway.disk.newBlobId(OptionalLong.of(1));

  private List<PieceWriter> threeFlushedCopies() {
    var copies =
        cluster.nodes.stream()
            .map(node -> writers.open(node.member, new PieceId.Copy(blobId, 0), OptionalLong.of(1)))
            .toList();
    var whole = PieceStep.of(new SharedArray(new byte[1], 1, _ -> {}), /* last= */ true);
    copies.forEach(copy -> copy.write(0, whole).toCompletableFuture().join());
    return copies;
  }

  @Test
  void anyPieceMayBeAbandonedBeforeTheAcknowledgement() {
    threeFlushedCopies().forEach(PieceWriter::abandon);
    assertEquals(0, cluster.copies(blobId));
    assertEquals(List.of(), gateway.disk.violations().invariants());
  }

  @Test
  void acknowledgedBlobKeepsThePiecesThatItNeeds() {
    var copies = threeFlushedCopies();
    writers.check().acknowledged(holders -> holders.size() >= 2);
    copies.getLast().abandon();
    assertEquals(List.of(), gateway.disk.violations().invariants());
    copies.forEach(PieceWriter::abandon);
    assertEquals(
        List.of(Invariant.ACKNOWLEDGED_BLOB_STAYS), gateway.disk.violations().invariants());
    assertEquals(2, cluster.copies(blobId));
  }
}
