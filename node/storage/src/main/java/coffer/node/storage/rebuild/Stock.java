package coffer.node.storage.rebuild;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The pieces of one blob that exist, each with its node. Pure. */
public record Stock(List<Slot> held) {

  public Stock {
    held = List.copyOf(held);
  }

  public static Stock of(List<Source> sources) {
    return new Stock(sources.stream().map(Source::slot).toList());
  }

  /**
   * The copies, and the shards of each code. Of a shard that several nodes have, the first counts.
   */
  public List<PieceSet> forms() {
    return PieceSet.of(held);
  }

  /** How many more pieces the blob can lose; negative if it cannot be read. */
  public int spare() {
    return forms().stream().mapToInt(PieceSet::spare).max().orElse(-1);
  }

  public boolean readable() {
    return spare() >= 0;
  }

  /** As {@link #spare}, counting only copies, or only the distinct shards of the piece's code. */
  public int spareLike(PieceId piece) {
    var code = PieceSet.codeOf(piece);
    return forms().stream()
        .filter(form -> form.code().equals(code))
        .findAny()
        .orElseGet(() -> new PieceSet(code, List.of()))
        .spare();
  }

  public int copies() {
    return (int) held.stream().filter(slot -> slot.piece() instanceof PieceId.Copy).count();
  }

  /** The distinct shards of a code. */
  public Set<PieceId> shards(Code code) {
    return held.stream()
        .map(Slot::piece)
        .filter(piece -> piece instanceof PieceId.Shard shard && shard.code().equals(code))
        .collect(Collectors.toSet());
  }

  /** Whether any node has the piece. */
  public boolean has(PieceId piece) {
    return held.stream().anyMatch(slot -> slot.piece().equals(piece));
  }

  /** Whether other pieces than the one in this slot can fill it. */
  public boolean yields(Slot slot) {
    var others = new Stock(held.stream().filter(other -> !other.equals(slot)).toList());
    // A damaged piece still has sound chunks, which may be those that the others lack.
    return others.has(slot.piece()) || (readable() && !others.held.isEmpty());
  }
}
