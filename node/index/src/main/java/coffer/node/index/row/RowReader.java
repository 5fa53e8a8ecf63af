package coffer.node.index.row;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The decoder of values that {@link RowWriter} encoded; fails with {@link CorruptRowException} on
 * anything else.
 */
public final class RowReader {
  private final byte[] bytes;
  private int at;

  /**
   * Checks the version and starts after it.
   *
   * @param version the only supported one
   */
  public RowReader(byte[] bytes, int version) {
    this.bytes = bytes;
    if (bytes.length == 0 || bytes[0] != version) {
      throw new CorruptRowException("unknown version of a row");
    }
    at = 1;
  }

  public boolean hasMore() {
    return at < bytes.length;
  }

  /** Fails when bytes follow the last field. */
  public void end() {
    if (hasMore()) {
      throw new CorruptRowException("bytes after the last field");
    }
  }

  int octet() {
    need(1);
    return bytes[at++] & 0xff;
  }

  /** One byte, 0 or 1. */
  public boolean flag() {
    return switch (octet()) {
      case 0 -> false;
      case 1 -> true;
      default -> throw new CorruptRowException("invalid flag");
    };
  }

  long number() {
    var value = 0L;
    for (var shift = 0; shift < 63; shift += 7) {
      var octet = octet();
      value |= (long) (octet & 0x7f) << shift;
      if (octet < 0x80) {
        return value;
      }
    }
    throw new CorruptRowException("a number of more than 63 bits");
  }

  /** A number of at most 31 bits. */
  public int count() {
    var value = number();
    if (value > Integer.MAX_VALUE) {
      throw new CorruptRowException("a number of more than 31 bits");
    }
    return (int) value;
  }

  /** Eight bytes, big endian. */
  public long long64() {
    need(8);
    var value = 0L;
    for (var i = 0; i < 8; i++) {
      value = value << 8 | (bytes[at++] & 0xff);
    }
    return value;
  }

  /** To the millisecond. */
  public Instant instant() {
    return Instant.ofEpochMilli(long64());
  }

  /** Bytes with their length before them. */
  public byte[] bytes() {
    return raw(count());
  }

  /** Reads {@code length} bytes. */
  public byte[] raw(int length) {
    need(length);
    at += length;
    return Arrays.copyOfRange(bytes, at - length, at);
  }

  RowReader skip(int length) {
    need(length);
    at += length;
    return this;
  }

  /** Skips a byte string or text with its length prefix. */
  RowReader skipBytes() {
    return skip(count());
  }

  /** UTF-8 with its length before it. */
  public String string() {
    var length = count();
    need(length);
    at += length;
    return new String(bytes, at - length, length, StandardCharsets.UTF_8);
  }

  String id() {
    return HexFormat.of().formatHex(raw(16));
  }

  <T> Optional<T> optional(Supplier<T> read) {
    return flag() ? Optional.of(read.get()) : Optional.empty();
  }

  /** The caller may modify the map. */
  Map<String, String> strings() {
    var left = count();
    var values = new LinkedHashMap<String, String>();
    for (; left > 0; left--) {
      values.put(string(), string());
    }
    return values;
  }

  <E extends Enum<E>> E oneOf(E[] values) {
    var ordinal = octet();
    if (ordinal >= values.length) {
      throw new CorruptRowException("unknown code");
    }
    return values[ordinal];
  }

  private void need(int more) {
    if (more < 0 || bytes.length - at < more) {
      throw new CorruptRowException("the row is truncated");
    }
  }
}
