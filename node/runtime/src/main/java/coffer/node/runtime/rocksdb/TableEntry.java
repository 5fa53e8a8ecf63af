package coffer.node.runtime.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

/**
 * One write as a RocksDB table stores it. Of several writes to a key, the highest sequence wins.
 */
public final class TableEntry {
  /** The order of entries in a table: by key, and then the newest first. */
  public static final Comparator<TableEntry> ORDER =
      Comparator.comparing(TableEntry::key, Arrays::compareUnsigned)
          .thenComparingLong(entry -> -entry.sequence());

  private static final int DELETION = 0;
  private static final int VALUE = 1;
  private static final int RANGE_DELETION = 0x0f;
  private static final int BLOB_REFERENCE = 0x11;

  private final byte[] storedKey;
  private final byte[] storedValue;
  private final byte[] key;
  private final long sequenceAndType;

  TableEntry(byte[] storedKey, byte[] storedValue) {
    this.storedKey = storedKey;
    this.storedValue = storedValue;
    key = Arrays.copyOf(storedKey, storedKey.length - Long.BYTES);
    sequenceAndType = ByteBuffer.wrap(storedKey).order(ByteOrder.LITTLE_ENDIAN).getLong(key.length);
  }

  public byte[] key() {
    return key;
  }

  private long sequence() {
    return sequenceAndType >>> 8;
  }

  private int type() {
    return (int) sequenceAndType & 0xff;
  }

  public boolean isDeletion() {
    return type() == DELETION;
  }

  /** Whether this can be a write to one key. A table's metadata has the same encoding. */
  boolean isWrite() {
    return key.length > 0
        && sequence() < 1L << 48
        && (isDeletion() || type() == VALUE || type() == BLOB_REFERENCE);
  }

  boolean isRangeDeletion() {
    return type() == RANGE_DELETION && sequence() < 1L << 48;
  }

  /** Whether this deletion of a range removes that write. */
  public boolean deletes(TableEntry write) {
    return write.sequence() < sequence()
        && Arrays.compareUnsigned(key, write.key) <= 0
        && Arrays.compareUnsigned(write.key, storedValue) < 0;
  }

  /** The number that this entry holds, if it is the table's property of that name. */
  Optional<Long> property(String name) {
    return Arrays.equals(storedKey, name.getBytes(StandardCharsets.US_ASCII))
        ? Optional.of(TableBlock.varint(ByteBuffer.wrap(storedValue)))
        : Optional.empty();
  }

  /**
   * The value that was written.
   *
   * @param folder has the blob files, in which RocksDB keeps long values
   * @return empty if the value is in a blob file, and is damaged there
   */
  public Optional<byte[]> value(Path folder) throws IOException {
    if (type() != BLOB_REFERENCE) {
      return Optional.of(storedValue);
    }
    var reference = ByteBuffer.wrap(storedValue).position(1);
    var file = folder.resolve("%06d.blob".formatted(TableBlock.varint(reference)));
    return BlobFile.value(
        file, key, TableBlock.varint(reference), (int) TableBlock.varint(reference));
  }
}
