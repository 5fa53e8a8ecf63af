package coffer.node.index.database;

import coffer.node.index.log.LogPosition;
import coffer.node.index.row.BucketCount;
import coffer.node.index.row.BucketCount.BucketId;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.Derivation;
import coffer.node.index.row.RowKeys;
import coffer.stage.Reason;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rows of {@link BucketCounters}. They are valid if the last applied entry has changed them: an
 * earlier release leaves them as they are. Counts that are not complete have keys of their own, so
 * that no release takes them for complete ones.
 */
record StoredCounts(RowGuard guard, WriteOptions write) {
  private static final Logger LOG = LoggerFactory.getLogger(StoredCounts.class);

  /**
   * Fills {@code counts} with those that are valid, and deletes the others.
   *
   * @return the key of the last row that they include, of no length for none; empty for all
   */
  Optional<byte[]> load(RocksDB rocks, LogPosition applied, Map<BucketId, BucketCount> counts)
      throws RocksDBException {
    boolean empty = applied.equals(LogPosition.NONE);
    try {
      var complete = new HashMap<BucketId, BucketCount>();
      if (read(rocks, BucketCount.prefix(), complete) == applied.index() && !empty) {
        counts.putAll(complete);
        return Optional.empty();
      }
      var partial =
          guard
              .value(Derivation.ofCounts(), rocks.get(Derivation.ofCounts()))
              .map(Derivation::decode)
              .filter(derived -> derived.index() == applied.index())
              .flatMap(Derivation::resumeAt);
      if (partial.isPresent() && !empty) {
        read(rocks, Derivation.ofCounts(), counts);
        return partial;
      }
    } catch (RocksDBException | CorruptRowException unread) {
      LOG.warn("the objects of buckets are counted again: {}", Reason.of(unread));
      counts.clear();
    }
    try (var batch = new WriteBatch()) {
      clear(batch);
      rocks.write(write, batch);
    }
    return empty ? Optional.empty() : Optional.of(new byte[0]);
  }

  /** Returns the index of the newest count. */
  private long read(RocksDB rocks, byte[] prefix, Map<BucketId, BucketCount> counts)
      throws RocksDBException {
    long[] newest = {-1};
    forEach(
        rocks,
        prefix,
        (key, row) -> {
          if (BucketCount.hasBucket(key) || RowKeys.startsWith(key, BucketCount.prefix())) {
            var stored = BucketCount.decode(guard.reading().value(key, row));
            newest[0] = Math.max(newest[0], stored.index());
            if (BucketCount.hasBucket(key)) {
              counts.put(BucketCount.bucket(key), stored.count());
            }
          }
        });
    return newest[0];
  }

  /** Visits values as they are on disk, without stepping over the deleted rows behind them. */
  static void forEach(RocksDB rocks, byte[] prefix, BiConsumer<byte[], byte[]> visitor)
      throws RocksDBException {
    try (var end = new Slice(RowKeys.prefixEnd(prefix));
        var reading = new ReadOptions().setFillCache(false).setIterateUpperBound(end);
        var cursor = rocks.newIterator(reading)) {
      for (cursor.seek(prefix); cursor.isValid(); cursor.next()) {
        visitor.accept(cursor.key(), cursor.value());
      }
      cursor.status();
    }
  }

  /**
   * Stores changed counts, and at least one row with the index of the entry.
   *
   * @param last as the result of {@link #load}
   */
  void put(
      WriteBatch batch, Map<BucketId, BucketCount> changed, LogPosition at, Optional<byte[]> last)
      throws RocksDBException {
    boolean withIndex = false;
    for (var one : changed.entrySet()) {
      var key =
          last.isPresent() ? BucketCount.partialKey(one.getKey()) : BucketCount.key(one.getKey());
      if (one.getValue().equals(BucketCount.NONE)) {
        batch.delete(key);
      } else {
        put(batch, key, one.getValue().encode(at.index()));
        withIndex = true;
      }
    }
    if (last.isPresent()) {
      put(batch, Derivation.ofCounts(), new Derivation(at.index(), last).encode());
    } else if (!withIndex) {
      put(batch, BucketCount.prefix(), BucketCount.NONE.encode(at.index()));
    }
  }

  private void put(WriteBatch batch, byte[] key, byte[] value) throws RocksDBException {
    batch.put(key, guard.toDisk(key, value));
  }

  /** Stores complete counts in place of all others. */
  void putAll(WriteBatch batch, Map<BucketId, BucketCount> counts, LogPosition at)
      throws RocksDBException {
    clear(batch);
    put(batch, counts, at, Optional.empty());
  }

  private static void clear(WriteBatch batch) throws RocksDBException {
    batch.deleteRange(BucketCount.prefix(), RowKeys.prefixEnd(BucketCount.prefix()));
    batch.deleteRange(Derivation.ofCounts(), RowKeys.prefixEnd(Derivation.ofCounts()));
  }
}
