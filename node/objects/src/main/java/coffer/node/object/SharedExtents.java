package coffer.node.object;

import coffer.node.index.record.Extent;
import coffer.node.index.record.ExtentQuery;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The descriptions of the parts that downloads in progress have read from the index. A page of them
 * takes up to a megabyte, which a slow download cannot give back. So downloads of the same object
 * share them, and their total has a budget. Thread-safe.
 */
final class SharedExtents {
  /** So little is limited well enough by the number of connections. */
  static final int UNCOUNTED_BYTES = 24 << 10;

  // These are estimates of the heap that each takes, with its entries in maps and lists.
  static final int EXTENT_BYTES = ExtentQuery.EXTENT_BYTES;
  static final int SLICE_BYTES = 40;

  private final Map<Key, Use> uses = new HashMap<>();
  private long bytesLeft;

  /** A stream keeps its id when its key is wrapped again, and when its blob is rewritten. */
  private record Key(String streamId, byte[] wrappedKey, Extent.Location location) {
    Key(Extent extent) {
      this(extent.streamId(), extent.wrappedKey(), extent.location());
    }

    /**
     * The id is random, and a hash of the bytes would cost as much as decrypting a short stream.
     */
    @Override
    public int hashCode() {
      return streamId.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Key key
          && streamId.equals(key.streamId)
          && Arrays.equals(wrappedKey, key.wrappedKey)
          && location.equals(key.location);
    }
  }

  private record Use(Extent extent, int downloads) {}

  /**
   * The slices of one download.
   *
   * @param release must run once, at its end
   */
  record Share(List<Slice> slices, Runnable release) {}

  SharedExtents(long budgetBytes) {
    bytesLeft = budgetBytes;
  }

  /** Returns equal slices whose extents are shared, or nothing if they exceed the budget. */
  Optional<Share> share(List<Slice> slices) {
    long bytes = 0;
    for (var slice : slices) {
      bytes += heapBytes(slice.extent());
    }
    return bytes <= UNCOUNTED_BYTES ? Optional.of(new Share(slices, () -> {})) : add(slices);
  }

  private synchronized Optional<Share> add(List<Slice> slices) {
    var shared =
        slices.stream()
            .map(slice -> new Slice(count(slice.extent(), 1), slice.from(), slice.length()))
            .toList();
    if (bytesLeft < 0) {
      remove(shared);
      return Optional.empty();
    }
    return Optional.of(new Share(shared, () -> remove(shared)));
  }

  private synchronized void remove(List<Slice> shared) {
    shared.forEach(slice -> count(slice.extent(), -1));
  }

  /** Changes the number of an extent's downloads by one, and returns its shared instance. */
  private Extent count(Extent extent, int change) {
    var key = new Key(extent);
    var before = uses.getOrDefault(key, new Use(extent, 0));
    int downloads = before.downloads + change;
    if (downloads == 0) {
      uses.remove(key);
    } else {
      uses.put(key, new Use(before.extent, downloads));
    }
    boolean firstOrLast = before.downloads == 0 || downloads == 0;
    bytesLeft -= change * (SLICE_BYTES + (firstOrLast ? heapBytes(extent) : 0));
    return before.extent;
  }

  private static long heapBytes(Extent extent) {
    return EXTENT_BYTES
        + (extent.location() instanceof Extent.Inline(var ciphertext) ? ciphertext.length : 0L);
  }
}
