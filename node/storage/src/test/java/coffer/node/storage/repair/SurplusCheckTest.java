package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.rebuild.Stock;
import coffer.node.storage.rebuild.Surplus;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SurplusCheckTest {
  private static final String BLOB = "03" + "a".repeat(30);

  private static List<Slot> slots(Code code) {
    return IntStream.range(0, code.width())
        .mapToObj(number -> new Slot(new PieceId.Shard(BLOB, code, number), "node" + number))
        .toList();
  }

  @Test
  void agreesWithTheRuleForEachSetOfConfirmations() {
    for (var code : List.of(new Code(2, 1), new Code(4, 2), new Code(3, 4))) {
      var slots = slots(code);
      for (long bits = 0; bits < 1L << code.width(); bits++) {
        var confirmed =
            BitSet.valueOf(new long[] {bits}).stream()
                .mapToObj(slots::get)
                .collect(Collectors.toSet());
        for (var piece : List.of(slots.getFirst().piece(), new PieceId.Copy(BLOB, 0))) {
          assertEquals(
              Surplus.mayGo(piece, slots, confirmed, new Stock(List.copyOf(confirmed))),
              SurplusCheck.objection(new Slot(piece, "here"), true, slots, confirmed).isEmpty(),
              piece + " with " + confirmed);
        }
      }
    }
  }

  @Test
  void objectsToAPieceThatIsWantedOrStillConfirmedOrHasNoSlots() {
    var slots = slots(new Code(2, 1));
    var copy = new Slot(new PieceId.Copy(BLOB, 0), "here");
    assertTrue(
        SurplusCheck.objection(slots.getFirst(), true, slots, Set.copyOf(slots)).isPresent());
    assertTrue(SurplusCheck.objection(copy, false, slots, Set.copyOf(slots)).isPresent());
    assertTrue(SurplusCheck.objection(copy, true, List.of(), Set.of()).isPresent());
  }
}
