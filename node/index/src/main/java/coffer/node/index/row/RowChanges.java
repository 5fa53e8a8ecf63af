package coffer.node.index.row;

import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content of one log entry: rows to put and to delete, at most one change per key.
 *
 * <p>Encoded: version (1 byte, {@value #VERSION}), then for each change in key order: 0 for a
 * delete or 1 for a put (1 byte), the key, and for a put the value, each with its length (varint)
 * before it.
 */
public final class RowChanges {
  static final int VERSION = 1;

  private final TreeMap<byte[], Optional<byte[]>> rows = new TreeMap<>(Arrays::compareUnsigned);
  private long bytes;
  private @Nullable Encoded lastObject;

  private record Encoded(ObjectRow row, byte[] value) {}

  /** Replaces an earlier change of the same key. */
  public RowChanges put(byte[] key, byte[] value) {
    bytes += key.length + value.length + 12L;
    rows.put(key, Optional.of(value));
    return this;
  }

  /** Puts the row of an object, which {@link #object} then need not decode. */
  public RowChanges put(byte[] key, ObjectRow row) {
    var value = row.encode();
    lastObject = new Encoded(row, value);
    return put(key, value);
  }

  /** The row of an object that these changes put. */
  public Optional<ObjectRow> object(byte[] rowKey, String key) {
    var known = lastObject;
    return rows.getOrDefault(rowKey, Optional.empty())
        .map(
            row ->
                known != null && known.value() == row ? known.row() : ObjectRow.decode(key, row));
  }

  /** Replaces an earlier change of the same key. */
  public RowChanges delete(byte[] key) {
    bytes += key.length + 6L;
    rows.put(key, Optional.empty());
    return this;
  }

  /** Adds later changes, which override these. */
  public void addAll(RowChanges later) {
    bytes += later.bytes;
    rows.putAll(later.rows);
  }

  /** The changes in key order; an empty value deletes. */
  public SortedMap<byte[], Optional<byte[]>> rows() {
    return Collections.unmodifiableSortedMap(rows);
  }

  /** The changes of the rows of one kind. */
  public SortedMap<byte[], Optional<byte[]>> ofKind(byte kind) {
    return rows().subMap(RowKeys.kind(kind), RowKeys.kind((byte) (kind + 1)));
  }

  /** A row as it will be once these changes are applied to {@code before}. */
  public Optional<byte[]> after(IndexView before, byte[] key) {
    var changed = rows.get(key);
    return changed == null ? before.get(key) : changed;
  }

  /** Whether it puts or deletes the row. */
  public boolean has(byte[] key) {
    return rows.containsKey(key);
  }

  /** Whether it changes a row of the kind. */
  public boolean touches(byte kind) {
    var from = rows.tailMap(RowKeys.kind(kind));
    return !from.isEmpty() && from.firstKey()[0] == kind;
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  /** An upper bound of the encoded size. */
  public long bytes() {
    return bytes;
  }

  /** Encodes the log entry; see the class comment for the format. */
  public byte[] encode() {
    var writer = new RowWriter(VERSION, (int) Math.min(bytes + 16, 1 << 24));
    rows.forEach(
        (key, value) -> {
          writer.flag(value.isPresent()).bytes(key);
          value.ifPresent(writer::bytes);
        });
    return writer.toBytes();
  }

  /** Fails with {@link CorruptRowException}. */
  public static RowChanges decode(byte[] encoded) {
    var reader = new RowReader(encoded, VERSION);
    var changes = new RowChanges();
    while (reader.hasMore()) {
      var puts = reader.flag();
      var key = reader.bytes();
      if (puts) {
        changes.put(key, reader.bytes());
      } else {
        changes.delete(key);
      }
    }
    return changes;
  }
}
