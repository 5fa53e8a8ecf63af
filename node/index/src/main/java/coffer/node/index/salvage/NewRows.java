package coffer.node.index.salvage;

import coffer.node.index.database.SavedRows;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.machine.Machine;
import coffer.node.runtime.rocksdb.RowOptions;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.rocksdb.FlushOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** The database that a salvage fills. Its values are as on disk, with their codes. */
final class NewRows implements AutoCloseable {
  private static final long CACHE_BYTES = 32 << 20;

  static {
    RocksDB.loadLibrary();
  }

  private final LRUCache cache = new LRUCache(CACHE_BYTES);
  private final RowOptions options = new RowOptions(cache, Machine.here());
  private final WriteOptions writing = new WriteOptions().setDisableWAL(true);
  private final RocksDB rocks;

  NewRows(Path folder) throws IOException {
    try {
      rocks = RocksDB.open(options.options(), folder.toString());
    } catch (RocksDBException failed) {
      release();
      throw notWritten(failed);
    }
  }

  void put(byte[] key, byte[] stored) throws IOException {
    set(key, Optional.of(stored));
  }

  void delete(byte[] key) throws IOException {
    set(key, Optional.empty());
  }

  void set(byte[] key, Optional<byte[]> stored) throws IOException {
    try {
      if (stored.isPresent()) {
        rocks.put(writing, key, stored.get());
      } else {
        rocks.delete(writing, key);
      }
    } catch (RocksDBException failed) {
      throw notWritten(failed);
    }
  }

  void apply(RowChanges stored) throws IOException {
    for (var row : stored.rows().entrySet()) {
      set(row.getKey(), row.getValue());
    }
  }

  boolean has(byte[] key) throws IOException {
    try {
      return rocks.get(key) != null;
    } catch (RocksDBException failed) {
      throw notWritten(failed);
    }
  }

  /** Visits the rows that have the prefix now, and returns their number. */
  long forEach(byte[] prefix, SavedRows.Visitor visitor) throws IOException {
    long count = 0;
    try (var cursor = rocks.newIterator()) {
      for (cursor.seek(prefix);
          cursor.isValid() && RowKeys.startsWith(cursor.key(), prefix);
          cursor.next()) {
        visitor.row(cursor.key(), cursor.value());
        count++;
      }
      cursor.status();
    } catch (RocksDBException failed) {
      throw notWritten(failed);
    }
    return count;
  }

  void flush() throws IOException {
    try (var flush = new FlushOptions().setWaitForFlush(true)) {
      rocks.flush(flush);
    } catch (RocksDBException failed) {
      throw notWritten(failed);
    }
  }

  private static IOException notWritten(RocksDBException cause) {
    return new IOException("cannot write the salvaged index: " + Reason.of(cause), cause);
  }

  @Override
  public void close() {
    rocks.close();
    release();
  }

  private void release() {
    writing.close();
    options.close();
    cache.close();
  }
}
