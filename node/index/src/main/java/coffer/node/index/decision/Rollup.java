package coffer.node.index.decision;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowCursor;
import coffer.node.index.row.RowKeys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The iterator behind listings with prefix and delimiter: names that contain the delimiter after
 * the prefix are rolled up into one common prefix, whose other names are skipped by a seek.
 *
 * <p>Names are compared as bytes; subclasses define their encoding in row keys.
 */
abstract sealed class Rollup implements AutoCloseable
    permits ObjectRollup, UploadRollup, VersionRollup {
  private final IndexView view;
  private @Nullable RowCursor cursor;
  private final byte[] rows;
  private final byte[] prefix;
  private final byte[] delimiter;
  private byte @Nullable [] name;
  private boolean common;

  /**
   * @param rows the key prefix of the rows
   * @param delimiter empty for none
   */
  Rollup(IndexView view, byte[] rows, byte[] prefix, byte[] delimiter) {
    this.view = view;
    this.rows = rows;
    this.prefix = prefix;
    this.delimiter = delimiter;
  }

  /** Decodes the name in a row's key. */
  abstract byte[] nameOf(byte[] rowKey);

  /** Encodes a name for a seek, without the key prefix of the rows. */
  abstract byte[] seekBytes(byte[] name);

  /**
   * Moves to the first name or common prefix after {@code after}, or to the very first for an empty
   * one; the caller skips {@code after} itself.
   */
  final void start(byte[] after) {
    if (after.length == 0 || Arrays.compareUnsigned(after, prefix) < 0) {
      cursor().seek(RowKeys.join(rows, seekBytes(prefix)));
    } else {
      var end = commonEnd(after);
      if (RowKeys.startsWith(after, prefix) && end > 0) {
        seekPast(Arrays.copyOf(after, end));
      } else {
        cursor().seek(RowKeys.join(rows, seekBytes(after)));
      }
    }
    read();
  }

  /** Moves to the first name at or after a row, to skip the rows of a key at once. */
  final void seek(byte[] row) {
    cursor().seek(row);
    read();
  }

  final boolean valid() {
    return name != null;
  }

  /** The current name or common prefix. */
  final byte[] name() {
    var present = name;
    if (present == null) {
      throw new IllegalStateException("no more names");
    }
    return present;
  }

  final boolean isCommonPrefix() {
    return common;
  }

  /** Opens it at the first use. It ends with the names that have the prefix. */
  final RowCursor cursor() {
    var open = cursor;
    if (open == null) {
      open = view.cursor(RowKeys.join(rows, prefixBytes(prefix)));
      cursor = open;
    }
    return open;
  }

  final void next() {
    if (common) {
      seekPast(name());
    } else {
      cursor().next();
    }
    read();
  }

  private void seekPast(byte[] commonPrefix) {
    // Unescaped prefixes end with the delimiter; escaped ones sort alike.
    cursor().seek(RowKeys.prefixEnd(RowKeys.join(rows, prefixBytes(commonPrefix))));
  }

  /** Encodes a common prefix, without the key prefix of the rows. */
  abstract byte[] prefixBytes(byte[] namePrefix);

  private void read() {
    name = null;
    if (!cursor().on(rows)) {
      return;
    }
    var here = nameOf(cursor().key());
    if (RowKeys.startsWith(here, prefix)) {
      var end = commonEnd(here);
      common = end > 0;
      name = common ? Arrays.copyOf(here, end) : here;
      if (common) {
        cursor().verify();
      }
    }
  }

  /** The end of the common prefix within a name; 0 when it has none. */
  private int commonEnd(byte[] of) {
    if (delimiter.length == 0) {
      return 0;
    }
    for (var at = prefix.length; at + delimiter.length <= of.length; at++) {
      if (Arrays.equals(of, at, at + delimiter.length, delimiter, 0, delimiter.length)) {
        return at + delimiter.length;
      }
    }
    return 0;
  }

  @Override
  public final void close() {
    if (cursor != null) {
      cursor.close();
    }
  }
}
