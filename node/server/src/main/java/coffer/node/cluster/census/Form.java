package coffer.node.cluster.census;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Pieces of a blob that stand in for each other: its copies, or its different shards of one code.
 * Pure.
 *
 * @param code empty for copies
 */
record Form(Optional<Code> code, List<Slot> pieces) {

  /** Sorts pieces into forms. Of a shard that several nodes have, the first counts. */
  static List<Form> of(List<Slot> pieces) {
    var forms = new LinkedHashMap<Optional<Code>, List<Slot>>();
    var shards = new HashSet<PieceId>();
    for (var slot : pieces) {
      var code =
          slot.piece() instanceof PieceId.Shard shard
              ? Optional.of(shard.code())
              : Optional.<Code>empty();
      if (code.isEmpty() || shards.add(slot.piece())) {
        forms.computeIfAbsent(code, _ -> new ArrayList<>()).add(slot);
      }
    }
    return forms.entrySet().stream().map(one -> new Form(one.getKey(), one.getValue())).toList();
  }

  /** Number of pieces that may be lost; negative if there are too few to read the blob. */
  int spare() {
    return pieces.size() - code.map(Code::data).orElse(1);
  }

  Margin margin(UnaryOperator<String> zoneOf) {
    return Margin.of(
        pieces.stream().collect(Collectors.toMap(Slot::nodeId, _ -> 1, Integer::sum)),
        code.map(Code::data).orElse(1),
        zoneOf);
  }
}
