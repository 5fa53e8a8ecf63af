package coffer.node.index.row;

import java.util.OptionalLong;

/**
 * The plaintext size in the row of an object or of an older version, read from the first bytes of
 * its value. They stand before all fields of variable length.
 */
public final class CountedObject {
  private static final int NUMBER_BITS = 63;

  private CountedObject() {}

  /** Whether the row with that key is an object, a version of one, or a delete marker. */
  public static boolean isOne(byte[] key) {
    return (key[0] == RowKeys.OBJECT || key[0] == RowKeys.VERSION)
        && key.length >= RowKeys.BUCKET_PREFIX_BYTES;
  }

  /**
   * The first key after {@code key}, or at it, that may be of such a row; empty after the last one.
   */
  public static byte[] next(byte[] key) {
    if (key.length == 0 || key[0] < RowKeys.OBJECT) {
      return RowKeys.kind(RowKeys.OBJECT);
    }
    if (key[0] == RowKeys.OBJECT || key[0] == RowKeys.VERSION) {
      return key;
    }
    return key[0] < RowKeys.VERSION ? RowKeys.kind(RowKeys.VERSION) : new byte[0];
  }

  /** The bytes of an object; 0 for a delete marker, and for a value that is malformed. */
  public static long bytes(byte kind, byte[] value) {
    int at = 1;
    if (kind == RowKeys.VERSION) {
      if (at >= value.length || value[at] == 0) {
        return 0;
      }
      int row = after(value, at + 1);
      at = row + 1;
    }
    return number(value, at).orElse(0);
  }

  /** Whether the row is a delete marker. */
  public static boolean isMarker(byte kind, byte[] value) {
    return kind == RowKeys.VERSION && value.length > 1 && value[1] == 0;
  }

  /** The end of the number that begins there. */
  private static int after(byte[] value, int from) {
    int at = from;
    while (at < value.length && value[at] < 0) {
      at++;
    }
    return at + 1;
  }

  private static OptionalLong number(byte[] value, int from) {
    long number = 0;
    int at = from;
    for (int shift = 0; shift < NUMBER_BITS && at < value.length; shift += 7) {
      byte octet = value[at++];
      number |= (long) (octet & 0x7f) << shift;
      if (octet >= 0) {
        return OptionalLong.of(number);
      }
    }
    return OptionalLong.empty();
  }
}
