package coffer.node.index.database;

import coffer.cache.Caches;
import coffer.node.index.row.BucketStamp;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.event.Target;
import com.github.benmanes.caffeine.cache.Cache;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A cache of the rows of buckets, which every request reads, and of targets, which every event
 * reads. They seldom change, and any write to one empties it. The stamps of buckets are kept apart,
 * so that they stay when their long rows do not fit.
 */
final class ConfigurationRows {
  private static final int HEAP_DIVISOR = 128;
  private static final long STAMP_BYTES = 128;
  private static final long CHANGING = Long.MAX_VALUE;
  private static final byte[] TARGETS = RowKeys.keyRing(Target.ROWS);

  /**
   * @param sequence sequence number of the snapshot that the row was read from
   */
  private record Kept<T>(long sequence, T value) {}

  private final Cache<ByteBuffer, Kept<byte[]>> kept =
      Caches.<ByteBuffer, Kept<byte[]>>ofHeap(
              HEAP_DIVISOR, (key, row) -> key.capacity() + (long) row.value.length)
          .build();

  private final Cache<String, Kept<BucketStamp>> stamps =
      Caches.<String, Kept<BucketStamp>>ofHeap(
              HEAP_DIVISOR, (name, _) -> STAMP_BYTES + name.length())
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
    stamps.invalidateAll();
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
    Function<byte[], Optional<byte[]>> get =
        key ->
            isOne(key)
                ? cached(kept, ByteBuffer.wrap(key), from, sequence, () -> below.get(key))
                : below.get(key);
    return below.lookingUpBy(
        get,
        name ->
            cached(
                stamps,
                name,
                from,
                sequence,
                () -> get.apply(RowKeys.bucket(name)).map(BucketStamp::of)));
  }

  private <K, T> Optional<T> cached(
      Cache<K, Kept<T>> cache, K key, long from, long sequence, Supplier<Optional<T>> read) {
    var known = cache.getIfPresent(key);
    // Cached since the last write to such a row, so the snapshot has the same row.
    if (known != null && known.sequence >= from && since == from) {
      return Optional.of(known.value);
    }
    var found = read.get();
    found.ifPresent(value -> cache.put(key, new Kept<>(sequence, value)));
    return found;
  }
}
