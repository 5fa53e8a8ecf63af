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

  /**
   * Each open table has its index in memory, and an opening that reads all would take long. Cut
   * into the usual 64 shards, so small a cache of tables would open some again for each row.
   */
  private final Options options =
      new Options()
          .setMaxOpenFiles(64)
          .setTableCacheNumshardbits(0)
          .setSkipStatsUpdateOnDbOpen(true);

  private final ReadOptions reading =
      new ReadOptions().setFillCache(false).setReadaheadSize(READAHEAD_BYTES);
  final RocksDB rocks;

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
    forEach(prefix, new byte[0], visitor);
  }

  /** As {@link #forEach(byte[], Visitor)}, for the rows after a key. */
  public void forEach(byte[] prefix, byte[] after, Visitor visitor) throws IOException {
    try (var rows = rocks.newIterator(reading)) {
      for (rows.seek(first(prefix, after)); rows.isValid(); rows.next()) {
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
   * Visits the rows after a key whose keys are in one table file, unless they are deleted. The
   * values come from the database: for a long one the table has only its place in another file.
   *
   * @param bytes it stops when the values that it has read are so long
   * @return the last key, if it has stopped before the end
   */
  public Optional<byte[]> forSomeOf(
      Path table, byte[] prefix, byte[] after, long bytes, Visitor visitor) throws IOException {
    try (var reader = new SstFileReader(options)) {
      reader.open(table.toString());
      try (var found = reader.newIterator(reading);
          var live = new RisingLookup(rocks)) {
        long read = 0;
        for (found.seek(first(prefix, after)); found.isValid(); found.next()) {
          var key = found.key();
          if (!RowKeys.startsWith(key, prefix)) {
            break;
          }
          var stored = live.get(key);
          if (stored != null) {
            visitor.row(key, stored);
            read += stored.length;
          }
          if (read >= bytes) {
            return Optional.of(key);
          }
        }
        found.status();
        return Optional.empty();
      }
    } catch (RocksDBException damaged) {
      throw new IOException("the table " + table + " cannot be read", damaged);
    }
  }

  private static byte[] first(byte[] prefix, byte[] after) {
    var next = after.length == 0 ? after : Arrays.copyOf(after, after.length + 1);
    return Arrays.compareUnsigned(prefix, next) > 0 ? prefix : next;
  }

  @Override
  public void close() {
    rocks.close();
    reading.close();
    options.close();
  }
}
