package coffer.node.storage.rebuild;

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
public record PieceSet(Optional<Code> code, List<Slot> pieces) {

  /** See {@link Stock#forms}. */
  static List<PieceSet> of(List<Slot> pieces) {
    var forms = new LinkedHashMap<Optional<Code>, List<Slot>>();
    var shards = new HashSet<PieceId>();
    for (var slot : pieces) {
      var code = codeOf(slot.piece());
      if (code.isEmpty() || shards.add(slot.piece())) {
        forms.computeIfAbsent(code, _ -> new ArrayList<>()).add(slot);
      }
    }
    return forms.entrySet().stream()
        .map(one -> new PieceSet(one.getKey(), one.getValue()))
        .toList();
  }

  static Optional<Code> codeOf(PieceId piece) {
    return piece instanceof PieceId.Shard shard ? Optional.of(shard.code()) : Optional.empty();
  }

  /** Number of pieces that may be lost; negative if there are too few to read the blob. */
  public int spare() {
    return pieces.size() - code.map(Code::data).orElse(1);
  }

  public Margin margin(UnaryOperator<String> zoneOf) {
    return Margin.of(
        pieces.stream().collect(Collectors.toMap(Slot::nodeId, _ -> 1, Integer::sum)),
        code.map(Code::data).orElse(1),
        zoneOf);
  }
}
