package coffer.node.storage.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.StoredRange;
import coffer.node.storage.erasure.Stripes;
import coffer.node.storage.piece.PlacedPiece;
import coffer.node.storage.rebuild.SampleBlob;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ShardWayTest {
  private final SampleBlob blob = new SampleBlob(1, 100);

  @Test
  void sourcesAreDifferentShardsOfOneCode() {
    var first = blob.shard("2+2", 1);
    assertEquals(2, way(first, blob.shard("2+2", 2)).cells().size());
    for (PieceId second : List.of(first, blob.shard("2+1", 2), blob.copy(0))) {
      assertThrows(IllegalArgumentException.class, () -> way(first, second));
    }
  }

  private static ShardWay way(PieceId... pieces) {
    var node = new Member("n", "z", "", 0, "", Member.State.ACTIVE, "");
    return new ShardWay(
        new Stripes(Code.parse("2+2"), 100),
        new StoredRange(0, 100),
        Stream.of(pieces).map(piece -> new PlacedPiece(node, piece)).toList(),
        List.of(0));
  }
}
