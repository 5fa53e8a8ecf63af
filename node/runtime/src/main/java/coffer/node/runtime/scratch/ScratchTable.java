package coffer.node.runtime.scratch;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** A sorted map from keys to numbers in a {@link Scratch}; without the numbers, a set. */
public final class ScratchTable {
  private static final int PREFIX_BYTES = Integer.BYTES;

  private final Scratch scratch;
  private final RocksDB rocks;
  private final WriteOptions writing;
  private final int number;
  private boolean used;

  /** A receiver of entries. */
  @FunctionalInterface
  public interface Visitor<K> {
    void visit(K key, long value) throws IOException;
  }

  ScratchTable(Scratch scratch, RocksDB rocks, WriteOptions writing, int number) {
    this.scratch = scratch;
    this.rocks = rocks;
    this.writing = writing;
    this.number = number;
  }

  public void put(byte[] key, long value) {
    used = true;
    try {
      rocks.put(writing, stored(key), ByteBuffer.allocate(Long.BYTES).putLong(value).array());
    } catch (RocksDBException failed) {
      throw scratch.failure(failed);
    }
  }

  public void put(String key, long value) {
    put(utf8(key), value);
  }

  /** Adds a key with the number 0, unless it is there; returns whether it is new. */
  public boolean add(String key) {
    boolean isNew = !contains(key);
    if (isNew) {
      put(key, 0);
    }
    return isNew;
  }

  public OptionalLong get(byte[] key) {
    try {
      return Optional.ofNullable(used ? rocks.get(stored(key)) : null)
          .map(value -> OptionalLong.of(ByteBuffer.wrap(value).getLong()))
          .orElse(OptionalLong.empty());
    } catch (RocksDBException failed) {
      throw scratch.failure(failed);
    }
  }

  public OptionalLong get(String key) {
    return get(utf8(key));
  }

  public boolean contains(byte[] key) {
    return get(key).isPresent();
  }

  public boolean contains(String key) {
    return get(key).isPresent();
  }

  public void remove(String key) {
    try {
      rocks.delete(writing, stored(utf8(key)));
    } catch (RocksDBException failed) {
      throw scratch.failure(failed);
    }
  }

  /** Visits the entries that there are now, in the order of their keys as unsigned bytes. */
  public void forEach(Visitor<byte[]> visitor) throws IOException {
    forEach(new byte[0], visitor);
  }

  /** As {@link #forEach(Visitor)}, for the keys that are texts and begin so. */
  public void forEach(String prefix, Visitor<String> visitor) throws IOException {
    forEach(
        utf8(prefix),
        (key, value) -> visitor.visit(new String(key, StandardCharsets.UTF_8), value));
  }

  private void forEach(byte[] prefix, Visitor<byte[]> visitor) throws IOException {
    var first = stored(prefix);
    try (var entries = rocks.newIterator()) {
      for (entries.seek(first); entries.isValid(); entries.next()) {
        var key = entries.key();
        if (!Arrays.equals(key, 0, Math.min(key.length, first.length), first, 0, first.length)) {
          break;
        }
        visitor.visit(
            Arrays.copyOfRange(key, PREFIX_BYTES, key.length),
            ByteBuffer.wrap(entries.value()).getLong());
      }
      entries.status();
    } catch (RocksDBException failed) {
      throw scratch.failure(failed);
    }
  }

  private byte[] stored(byte[] key) {
    return ByteBuffer.allocate(PREFIX_BYTES + key.length).putInt(number).put(key).array();
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
