package coffer.node.index.database;

import coffer.node.index.row.RowKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/**
 * The rows of a group in a folder that {@link IndexRows#checkpoint} has filled, read without
 * changing it. Values are as on disk, with their codes. Not safe for use by several threads.
 */
public final class SavedRows implements AutoCloseable {
  private static final long READAHEAD_BYTES = 2L << 20;

  static {
    RocksDB.loadLibrary();
  }

  private final Options options = new Options();
  private final ReadOptions reading =
      new ReadOptions().setFillCache(false).setReadaheadSize(READAHEAD_BYTES);
  private final RocksDB rocks;

  /** A receiver of rows, in key order. */
  @FunctionalInterface
  public interface Visitor {
    /**
     * @param stored the value with its code
     */
    void row(byte[] key, byte[] stored) throws IOException;
  }

  /**
   * @throws IOException when a file is missing or damaged
   */
  public SavedRows(Path folder) throws IOException {
    try {
      rocks = RocksDB.openReadOnly(options, folder.toString());
    } catch (RocksDBException failed) {
      reading.close();
      options.close();
      throw new IOException("the index in " + folder + " cannot be read", failed);
    }
  }

  /** The value of one row, with its code. Far cheaper than {@link #forEach}, which reads ahead. */
  public Optional<byte[]> get(byte[] key) throws IOException {
    try {
      return Optional.ofNullable(rocks.get(key));
    } catch (RocksDBException damaged) {
      throw new IOException("the saved index is damaged", damaged);
    }
  }

  /** Visits the rows whose keys begin with a prefix; an empty one visits all. */
  public void forEach(byte[] prefix, Visitor visitor) throws IOException {
    try (var rows = rocks.newIterator(reading)) {
      for (rows.seek(prefix); rows.isValid(); rows.next()) {
        var key = rows.key();
        if (!RowKeys.startsWith(key, prefix)) {
          break;
        }
        visitor.row(key, rows.value());
      }
      rows.status();
    } catch (RocksDBException damaged) {
      throw new IOException("the saved index is damaged", damaged);
    }
  }

  /**
   * Visits those rows of one table file that no newer table replaces or deletes.
   *
   * @param table of this folder
   */
  public void forEachOf(Path table, byte[] prefix, Visitor visitor) throws IOException {
    try (var reader = new SstFileReader(options)) {
      reader.open(table.toString());
      try (var found = reader.newIterator(reading)) {
        for (found.seek(prefix); found.isValid(); found.next()) {
          var key = found.key();
          if (!RowKeys.startsWith(key, prefix)) {
            break;
          }
          var stored = found.value();
          if (Arrays.equals(stored, rocks.get(reading, key))) {
            visitor.row(key, stored);
          }
        }
        found.status();
      }
    } catch (RocksDBException damaged) {
      throw new IOException("the table " + table + " cannot be read", damaged);
    }
  }

  @Override
  public void close() {
    rocks.close();
    reading.close();
    options.close();
  }
}
