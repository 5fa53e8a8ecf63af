package coffer.node.peer.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.Member;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PlacedBlobTest {
  /** The letter of a node's id is its zone. */
  @ParameterizedTest
  @CsvSource({
    // The cluster has grown during the upload.
    "a1 b1 c1, a1, 1, 0, true",
    "a1 a2 b1 c1, a1 a2, 1, 0, true",
    // Copies on removed nodes.
    "a1, a2 a3, 1, 0, false",
    "a1, a1 a2, 1, 0, true",
    "a1, a1 a2, 1, 1, false",
    "a1 a2, a1 a3, 1, 0, false",
    "a1 a2, a1 a1 a3, 1, 0, false",
    "a1 a2, a1 a2 a3, 1, 0, true",
    "a1 a2 b1 c1, a1 a2 b2, 1, 0, false",
    "a1 a2 b1 c1, a1 b1 b2, 1, 0, true",
    // Shards on removed nodes.
    "a1 a2 a3, a1 a2 a3 a4, 2, 0, true",
    "a1 a2 a3, a1 a2 a3 a4, 3, 0, false",
    "a1 a2, a1 a1 a2 a2 a3 a3, 4, 0, false",
    "a1, a1 a1 a2 a2, 3, 0, false"
  })
  void piecesOnRemovedNodesDoNotCount(
      String present, String holders, int needed, int spare, boolean redundant) {
    var ids = List.of(present.split(" "));
    var members =
        ids.stream()
            .map(id -> new Member(id, id.substring(0, 1), "h", 1, id, Member.State.ACTIVE, ""))
            .toList();
    var blob = new PlacedBlob("region", "0".repeat(32), List.of(holders.split(" ")), needed, spare);
    assertEquals(redundant, blob.isRedundant(members, id -> !ids.contains(id)));
  }
}
