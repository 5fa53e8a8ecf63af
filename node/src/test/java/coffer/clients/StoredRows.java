package coffer.clients;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The rows of an index group of a stopped node, for who changes them behind its back. */
final class StoredRows implements AutoCloseable {
  static final int BUCKET = 1;
  static final int OBJECT = 2;
  static final int EXTENT = 3;
  static final int UPLOAD = 4;
  static final int VERSION = 14;

  private final Options options = new Options();
  private final RocksDB rocks;

  /**
   * @param group {@code region} or {@code zone}
   */
  StoredRows(Path data, String group) throws RocksDBException {
    rocks = RocksDB.open(options, data.resolve("index").resolve(group).toString());
  }

  /** The key of the first row of a kind whose key has that text in it. */
  byte[] key(int kind, String text) throws RocksDBException {
    try (var rows = rocks.newIterator()) {
      for (rows.seek(new byte[] {(byte) kind}); rows.isValid(); rows.next()) {
        var key = rows.key();
        if (key[0] == kind && new String(key, StandardCharsets.ISO_8859_1).contains(text)) {
          return key;
        }
      }
      rows.status();
    }
    throw new AssertionError("no row of kind " + kind + " with " + text);
  }

  byte[] value(byte[] key) throws RocksDBException {
    return rocks.get(key);
  }

  void put(byte[] key, byte[] value) throws RocksDBException {
    rocks.put(key, value);
  }

  void swap(byte[] one, byte[] other) throws RocksDBException {
    var first = rocks.get(one);
    put(one, rocks.get(other));
    put(other, first);
  }

  /** Puts another text of the same length in the place of one within a value. */
  void edit(byte[] key, String text, String other) throws RocksDBException {
    var value = new String(rocks.get(key), StandardCharsets.ISO_8859_1);
    if (!value.contains(text) || text.length() != other.length()) {
      throw new AssertionError("no such text to change: " + text);
    }
    put(key, value.replace(text, other).getBytes(StandardCharsets.ISO_8859_1));
  }

  /** How many rows begin with the mark of a bound value, and how many do not. */
  int[] boundAndNot() {
    var counts = new int[2];
    try (var rows = rocks.newIterator()) {
      for (rows.seek(new byte[] {BUCKET}); rows.isValid(); rows.next()) {
        var value = rows.value();
        counts[value.length > 0 && (value[0] & 0xfc) == 0xb0 ? 0 : 1]++;
      }
    }
    return counts;
  }

  /** The extents of the object whose row this is: its group stands in its value. */
  byte[] firstExtent(byte[] objectKey) throws RocksDBException {
    var value = rocks.get(objectKey);
    var bucket = Arrays.copyOfRange(objectKey, 1, 17);
    try (var rows = rocks.newIterator()) {
      for (rows.seek(new byte[] {EXTENT}); rows.isValid() && rows.key()[0] == EXTENT; rows.next()) {
        var key = rows.key();
        var group = new String(key, 17, 16, StandardCharsets.ISO_8859_1);
        if (Arrays.equals(bucket, Arrays.copyOfRange(key, 1, 17))
            && new String(value, StandardCharsets.ISO_8859_1).contains(group)) {
          return key;
        }
      }
    }
    throw new AssertionError("an object without an extent");
  }

  @Override
  public void close() {
    rocks.close();
    options.close();
  }
}
