package coffer.node.index.database;

import coffer.node.index.row.BucketOutlines;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowCursor;
import java.util.Optional;
import java.util.function.Function;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * A view of a RocksDB snapshot, which the read options name.
 *
 * @param values taken from the guard before the snapshot
 */
record RocksView(
    RocksDB rocks, ReadOptions reading, RowGuard.Reading values, Optional<BucketOutlines> outlines)
    implements IndexView {
  RocksView(RocksDB rocks, ReadOptions reading, RowGuard.Reading values) {
    this(rocks, reading, values, Optional.empty());
  }

  /** Reads a snapshot past the cache. */
  static <R> R uncached(RocksDB rocks, RowGuard guard, Function<IndexView, R> reader) {
    var values = guard.reading();
    var snapshot = rocks.getSnapshot();
    try (var reading = new ReadOptions()) {
      reading.setSnapshot(snapshot).setFillCache(false);
      return reader.apply(new RocksView(rocks, reading, values));
    } finally {
      rocks.releaseSnapshot(snapshot);
    }
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    try {
      var stored = rocks.get(reading, key);
      return stored == null ? Optional.empty() : Optional.of(values.value(key, stored));
    } catch (RocksDBException e) {
      throw NotInMemoryException.or(e);
    }
  }

  @Override
  public RowCursor cursorUpTo(byte[] end) {
    return new RocksCursor(rocks, reading, end, values);
  }
}
