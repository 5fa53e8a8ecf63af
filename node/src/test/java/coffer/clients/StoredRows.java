package coffer.clients;

import coffer.kms.rootkey.RootKeys;
import coffer.node.index.IndexBackup;
import coffer.node.index.row.RowBinding;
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
  private final RowBinding binding;

  /** Opens the group {@code region} of a folder with a generated root key. */
  StoredRows(Path data) throws RocksDBException {
    try (var rootKey = RootKeys.open(new RotatedFolder(data).settings().rootKey(), data)) {
      binding =
          new RowBinding(rootKey.derive(IndexBackup.rowKeyPurpose("region"), RowBinding.KEY_BYTES));
    }
    rocks = RocksDB.open(options, data.resolve("index/region").toString());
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

  /** Flips those bits of the ciphertext that turn a text within a value into another. */
  void edit(byte[] key, String text, String other) throws RocksDBException {
    var stored = rocks.get(key);
    var value = new String(binding.open(key, stored), StandardCharsets.ISO_8859_1);
    if (!value.contains(text) || text.length() != other.length()) {
      throw new AssertionError("no such text to change: " + text);
    }
    int from = stored.length - value.length() + value.indexOf(text);
    for (int at = 0; at < text.length(); at++) {
      stored[from + at] ^= (byte) (text.charAt(at) ^ other.charAt(at));
    }
    put(key, stored);
  }

  /** The number of rows whose values are in the clear, without that of the position. */
  int unencrypted() {
    int count = 0;
    try (var rows = rocks.newIterator()) {
      for (rows.seek(new byte[2]); rows.isValid(); rows.next()) {
        count += RowBinding.isEncrypted(rows.value()) ? 0 : 1;
      }
    }
    return count;
  }

  /** The extents of the object whose row this is: its group stands in its value. */
  byte[] firstExtent(byte[] objectKey) throws RocksDBException {
    var value = binding.open(objectKey, rocks.get(objectKey));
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
