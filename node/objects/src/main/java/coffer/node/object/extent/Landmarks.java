package coffer.node.object.extent;

import coffer.cache.Caches;
import com.github.benmanes.caffeine.cache.Cache;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The offsets of every sixteenth extent of the objects that this node has read. Rows have only the
 * lengths of extents, so a read in the middle of an object would otherwise add up all that come
 * before it. Thread-safe.
 */
public final class Landmarks {
  static final int SPACING = 16;
  private static final int LANDMARK_BYTES = 112;
  private static final Comparator<Landmark> ORDER = Comparator.comparingInt(Landmark::index);

  /**
   * Where an extent begins.
   *
   * @param streamId that of the extent, which its reader compares: a restored object has the same
   *     group, and may have grown differently. Empty if the place is certain.
   */
  record Landmark(int index, long start, String streamId) {
    static final Landmark FIRST = new Landmark(0, 0, "");

    static Landmark after(PlacedExtent before) {
      return new Landmark(before.index() + 1, before.end(), "");
    }
  }

  /** By bucket id and group, each in the order of the extents. */
  private final Cache<String, List<Landmark>> known =
      Caches.<String, List<Landmark>>ofHeap(128, (_, all) -> (long) LANDMARK_BYTES * all.size())
          .build();

  List<Landmark> of(String object) {
    return Objects.requireNonNullElse(known.getIfPresent(object), List.of());
  }

  void note(String object, List<PlacedExtent> read) {
    var before = of(object);
    var added =
        read.stream()
            .filter(each -> each.index() > 0 && each.index() % SPACING == 0)
            .map(each -> new Landmark(each.index(), each.start(), each.extent().streamId()))
            .filter(each -> Collections.binarySearch(before, each, ORDER) < 0)
            .toList();
    if (!added.isEmpty()) {
      known
          .asMap()
          .merge(
              object,
              added,
              (old, more) ->
                  Stream.concat(old.stream(), more.stream()).distinct().sorted(ORDER).toList());
    }
  }

  void forget(String object) {
    known.invalidate(object);
  }
}
