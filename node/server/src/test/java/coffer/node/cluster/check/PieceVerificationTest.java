package coffer.node.cluster.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.BlobStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A deep check of a blob of five chunks, coded 2+1. A cell is named by its node and number. */
final class PieceVerificationTest {
  private static final String BLOB = "03" + "7".repeat(30);

  private final List<Slot> pieces =
      new ArrayList<>(
          IntStream.range(0, 3)
              .mapToObj(
                  at ->
                      new Slot(
                          new PieceId.Shard(BLOB, new Code(2, 1), at), "abc".substring(at, at + 1)))
              .toList());
  private final List<String> read = new ArrayList<>();

  private PieceVerification withDamage(String... cells) throws InterruptedException {
    var reads = new PieceVerification(pieces, 4L * BlobStore.CHUNK_BYTES + 1);
    for (int chunk = 0; chunk < reads.chunks(); chunk++) {
      reads.read(
          chunk,
          (piece, cell) -> {
            read.add(piece.nodeId() + cell);
            return Optional.of(!List.of(cells).contains(read.getLast()));
          });
    }
    return reads;
  }

  @Test
  void eachCellIsReadOnceParityIncluded() throws InterruptedException {
    var reads = withDamage("c2");
    assertEquals("a0 b0 c0 a1 b1 c1 a2 b2 c2", String.join(" ", read));
    assertEquals(List.of(pieces.get(2)), pieces.stream().filter(reads::isBad).toList());
  }

  @Test
  void onlyDamageWithinOneStripeAddsUp() throws InterruptedException {
    assertTrue(withDamage("a0", "b1", "c2").isReadable());
    assertFalse(withDamage("a2", "c2").isReadable());
  }

  @Test
  void aCopyMakesUpForAStripe() throws InterruptedException {
    pieces.add(new Slot(new PieceId.Copy(BLOB, 0), "d"));
    assertTrue(withDamage("a1", "b1", "d0", "d4").isReadable());
    assertFalse(withDamage("a1", "b1", "d3").isReadable());
  }

  @Test
  void aSilentNodeProvesNothing() throws InterruptedException {
    var reads = new PieceVerification(pieces, 1);
    reads.read(0, (_, _) -> Optional.empty());
    assertFalse(reads.isReadable() || pieces.stream().anyMatch(reads::isBad));
  }
}
