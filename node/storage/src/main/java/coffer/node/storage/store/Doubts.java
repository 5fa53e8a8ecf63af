package coffer.node.storage.store;

import coffer.node.storage.piece.PlacedPiece;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The search for the piece that made a chunk fail its authentication tag. If the chunk came from
 * one piece, that one is wrong. If it came from several shards, they are read again with their
 * checksums, which find damage on the disk. If those all hold, a shard was written wrong, and each
 * is left out in turn until a decoding passes.
 *
 * @param blamed the sources that gave wrong bytes on their own
 * @param checked whether shards are read with their checksums
 * @param untried the sources that are to be left out; the first one is now
 */
record Doubts(Set<PlacedPiece> blamed, boolean checked, List<PlacedPiece> untried) {
  static final Doubts NONE = new Doubts(Set.of(), false, List.of());

  boolean excludes(PlacedPiece source) {
    return blamed.contains(source) || (!untried.isEmpty() && untried.getFirst().equals(source));
  }

  /** After these sources gave wrong bytes; empty if nothing is left to try. */
  Optional<Doubts> after(List<PlacedPiece> sources) {
    if (sources.size() == 1) {
      var more = new HashSet<>(blamed);
      more.addAll(sources);
      return Optional.of(new Doubts(more, true, untried));
    }
    if (!checked) {
      return Optional.of(new Doubts(blamed, true, untried));
    }
    var left = untried.isEmpty() ? sources : untried.subList(1, untried.size());
    return left.isEmpty() ? Optional.empty() : Optional.of(new Doubts(blamed, true, left));
  }
}
