package coffer.simulation.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Tolerance;
import coffer.simulation.check.Inventory.Piece;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class InventoryTest {
  private static final String BLOB = "03" + "0".repeat(30);

  /** The shards of a 2+1 code. The letters of a drive are its zone, its node and its number. */
  private static Inventory shardsOn(String... drives) {
    var pieces = new ArrayList<Piece>();
    for (var drive : drives) {
      var id = new PieceId.Shard(BLOB, new Code(2, 1), pieces.size());
      pieces.add(new Piece(id, drive.substring(0, 1), drive.substring(0, 2), drive));
    }
    return new Inventory(pieces);
  }

  private static boolean tolerates(Inventory inventory, int zones, int nodes, int drives) {
    return inventory
        .contradictions(new Tolerance(zones, nodes, drives), Map.of(BLOB, new Scope.Region()))
        .isEmpty();
  }

  private static Set<String> slotsOf(Inventory inventory) {
    return inventory.pieces().stream()
        .map(piece -> piece.id().text() + " " + piece.node())
        .collect(Collectors.toSet());
  }

  @Test
  void overstatedToleranceIsFound() {
    assertTrue(tolerates(shardsOn("ax1", "by1", "cz1"), 1, 1, 1));
    assertFalse(tolerates(shardsOn("ax1", "by1", "cz1"), 1, 2, 1));
    assertFalse(tolerates(shardsOn("ax1", "ay1", "cz1"), 1, 1, 1));
    assertTrue(tolerates(shardsOn("ax1", "ax2", "cz1"), 0, 0, 1));
    assertFalse(tolerates(shardsOn("ax1", "ax1", "cz1"), 0, 0, 1));
    assertFalse(tolerates(shardsOn("ax1"), 0, 0, 0));
  }

  @Test
  void missingSurplusAndCrowdedPiecesAreFound() {
    var whole = shardsOn("ax1", "ax2", "by1");
    var fewer = shardsOn("ax1", "ax2");
    assertEquals(List.of(), whole.differences(slotsOf(whole)));
    assertEquals(List.of(BLOB + "020102 by is missing"), fewer.differences(slotsOf(whole)));
    assertEquals(List.of(BLOB + "020102 on by1 is not needed"), whole.differences(slotsOf(fewer)));
    assertEquals(
        List.of(BLOB + "020101 on ax1 shares its drive with a sibling"),
        shardsOn("ax1", "ax1", "by1").differences(slotsOf(whole)));
  }
}
