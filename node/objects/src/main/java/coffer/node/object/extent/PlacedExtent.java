package coffer.node.object.extent;

import coffer.node.index.record.Extent;
import java.util.ArrayList;
import java.util.List;

/**
 * An extent with its place in the object.
 *
 * @param index the number of extents before it
 * @param start the offset of its plaintext
 */
public record PlacedExtent(int index, long start, Extent extent) {
  /** Places consecutive extents, of which the first has this index and offset. */
  public static List<PlacedExtent> from(int index, long start, List<Extent> extents) {
    var placed = new ArrayList<PlacedExtent>(extents.size());
    long at = start;
    for (var extent : extents) {
      placed.add(new PlacedExtent(index + placed.size(), at, extent));
      at += extent.plainLength();
    }
    return placed;
  }

  /** Places consecutive extents that end before this index and offset. */
  static List<PlacedExtent> before(int index, long start, List<Extent> extents) {
    return from(
        index - extents.size(),
        start - extents.stream().mapToLong(Extent::plainLength).sum(),
        extents);
  }

  public long end() {
    return start + extent.plainLength();
  }
}
