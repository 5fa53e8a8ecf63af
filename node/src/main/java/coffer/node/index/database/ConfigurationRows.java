package coffer.node.index.database;

import coffer.cache.Caches;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.event.Target;
import com.github.benmanes.caffeine.cache.Cache;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A cache of the rows of buckets, which every request reads, and of targets, which every event
 * reads. They seldom change, and any write to one empties it.
 */
final class ConfigurationRows {
  private static final int HEAP_DIVISOR = 64;
  private static final long CHANGING = Long.MAX_VALUE;
  private static final byte[] TARGETS = RowKeys.keyRing(Target.ROWS);

  /**
   * @param sequence sequence number of the snapshot that the row was read from
   */
  private record Kept(long sequence, Optional<byte[]> row) {}

  private final Cache<ByteBuffer, Kept> kept =
      Caches.<ByteBuffer, Kept>ofHeap(
              HEAP_DIVISOR, (key, found) -> key.capacity() + (long) found.row.orElseThrow().length)
          .build();

  /** Sequence number of the last write to such a row, or {@link #CHANGING}. */
  private volatile long since;

  /** Whether the changes include a row of the kinds that are cached. */
  static boolean areIn(RowChanges changes) {
    return changes.touches(RowKeys.BUCKET)
        || !changes.rows().subMap(TARGETS, RowKeys.prefixEnd(TARGETS)).isEmpty();
  }

  private static boolean isOne(byte[] key) {
    return key[0] == RowKeys.BUCKET || RowKeys.startsWith(key, TARGETS);
  }

  /** Call before writing changes that they {@link #areIn}. One writer at a time. */
  void changing() {
    since = CHANGING;
    kept.invalidateAll();
  }

  /**
   * Call after that write.
   *
   * @param sequence number of the write, or of a later one
   */
  void changed(long sequence) {
    since = sequence;
  }

  /**
   * Adds the cache to a view.
   *
   * @param below a snapshot taken before the call
   * @param sequence number of the last write that {@code below} shows
   */
  IndexView over(long sequence, IndexView below) {
    long from = since;
    if (sequence < from) {
      return below;
    }
    return below.lookingUpBy(
        key -> isOne(key) ? cached(from, sequence, below, key) : below.get(key));
  }

  private Optional<byte[]> cached(long from, long sequence, IndexView below, byte[] key) {
    var name = ByteBuffer.wrap(key);
    var known = kept.getIfPresent(name);
    // Cached since the last write to such a row, so the snapshot has the same row.
    if (known != null && known.sequence >= from && since == from) {
      return known.row;
    }
    var row = below.get(key);
    if (row.isPresent()) {
      kept.put(name, new Kept(sequence, row));
    }
    return row;
  }
}
