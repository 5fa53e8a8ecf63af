package coffer.node.index.database;

import coffer.node.index.row.RowCursor;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** A cursor over a RocksDB iterator. */
final class RocksCursor implements RowCursor {
  private final Slice end;
  private final ReadOptions bounded;
  private final RocksIterator rows;
  private final RowGuard.Reading values;

  /** Key of the current row, once it was read. */
  private byte @Nullable [] key;

  private boolean valid;

  RocksCursor(RocksDB rocks, ReadOptions reading, byte[] end, RowGuard.Reading values) {
    this.end = new Slice(end);
    this.bounded = new ReadOptions(reading).setIterateUpperBound(this.end);
    this.rows = rocks.newIterator(bounded);
    this.values = values;
  }

  @Override
  public void seek(byte[] to) {
    rows.seek(to);
    key = null;
    check();
  }

  @Override
  public boolean valid() {
    return valid;
  }

  @Override
  public byte[] key() {
    var known = key;
    if (known == null) {
      known = rows.key();
      key = known;
    }
    return known;
  }

  @Override
  public byte[] value() {
    return values.value(key(), rows.value());
  }

  @Override
  public void next() {
    rows.next();
    key = null;
    check();
  }

  /** An invalid iterator is at its end or has failed; only its status tells which. */
  private void check() {
    valid = rows.isValid();
    if (!valid) {
      try {
        rows.status();
      } catch (RocksDBException e) {
        throw NotInMemoryException.or(e);
      }
    }
  }

  @Override
  public void close() {
    rows.close();
    bounded.close();
    end.close();
  }
}
