package coffer.node.index.database;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Looks up keys that come in rising order. Where they are neighbours in the database, each costs a
 * step of an iterator instead of a search in every level. Not safe for use by several threads.
 */
@NullMarked
final class RisingLookup implements AutoCloseable {
  private final RocksIterator rows;

  /**
   * The first key that is not below the last one asked for; null before the first and at the end.
   */
  private byte @Nullable [] at;

  private boolean begun;

  RisingLookup(RocksDB rocks) {
    rows = rocks.newIterator();
  }

  /** The value of a key above all earlier ones; null if there is none. */
  byte @Nullable [] get(byte[] key) throws RocksDBException {
    if (isBelow(key)) {
      rows.next();
      moved();
    }
    if (!begun || isBelow(key)) {
      begun = true;
      rows.seek(key);
      moved();
    }
    return Arrays.equals(at, key) ? rows.value() : null;
  }

  private boolean isBelow(byte[] key) {
    return at != null && Arrays.compareUnsigned(at, key) < 0;
  }

  /** An iterator that meets damage ends, which must not pass for rows that were deleted. */
  private void moved() throws RocksDBException {
    at = rows.isValid() ? rows.key() : null;
    if (at == null) {
      rows.status();
    }
  }

  @Override
  public void close() {
    rows.close();
  }
}
