package coffer.node.storage.coded;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What follows from the ways whose bytes were not authentic. A tag blames a single source; among
 * several, checksums find the damaged one, and if they all hold, each is left out in turn.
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
