package coffer.node.runtime.rocksdb;

import coffer.node.runtime.DamagedFile;
import com.dynatrace.hash4j.hashing.Hashing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A block of an uncompressed RocksDB table, from format version 6 on. Numbers are little endian.
 *
 * <pre>
 * entry    bytes shared with the previous key | further bytes of the key | bytes of the value
 *          (a varint each) | these bytes of the key | value
 * block    entries | offsets of the restart points (4 each) | their number (4)
 * trailer  compression, 0 (1) | checksum (4)
 * </pre>
 *
 * <p>The restart points show where the entries end, so a block can be read without the table's
 * index.
 */
final class TableBlock {
  private static final int TRAILER_BYTES = 5;
  private static final int KEY_BYTES_MAX = 1 << 16;
  private static final int BLOCK_BYTES_MAX = 17 << 20;

  /** Trying each bit takes time that grows with the square of the length. */
  private static final int CORRECTED_BYTES_MAX = 24 << 10;

  /** So many zeros in a row are a lost sector, for which no bit needs to be tried. */
  private static final int LOST_SECTOR_BYTES = 512;

  /** The upper bits of the number of restart points are flags. */
  private static final int RESTART_COUNT_MASK = 0x0fff_ffff;

  final long start;
  private final byte[] bytes;
  private final int entryBytes;

  @FunctionalInterface
  private interface Source {
    int byteAt(long position) throws IOException;
  }

  private TableBlock(long start, byte[] bytes, int entryBytes) {
    this.start = start;
    this.bytes = bytes;
    this.entryBytes = entryBytes;
  }

  /** The block that begins at a position, if the bytes have the shape of one. */
  static Optional<TableBlock> at(DamagedFile file, long start) throws IOException {
    var shape =
        shape(
            offset -> file.byteAt(start + offset), Math.min(BLOCK_BYTES_MAX, file.size() - start));
    return shape == null
        ? Optional.empty()
        : Optional.of(new TableBlock(start, file.read(start, shape.allBytes), shape.entryBytes));
  }

  /** The block between two positions, if flipping one bit gives it the right checksum. */
  static Optional<TableBlock> corrected(DamagedFile file, long start, long end, int salt)
      throws IOException {
    if (end - start <= TRAILER_BYTES || end - start > CORRECTED_BYTES_MAX) {
      return Optional.empty();
    }
    var bytes = file.read(start, (int) (end - start));
    if (hasLostSector(bytes)) {
      return Optional.empty();
    }
    for (int bit = 0; bit < 8 * bytes.length; bit++) {
      bytes[bit / 8] ^= (byte) (1 << (bit % 8));
      if (salt(start, bytes) == salt) {
        var shape = shape(at -> at < bytes.length ? bytes[(int) at] & 0xff : 0, bytes.length);
        if (shape != null && shape.allBytes == bytes.length) {
          return Optional.of(new TableBlock(start, bytes, shape.entryBytes));
        }
      }
      bytes[bit / 8] ^= (byte) (1 << (bit % 8));
    }
    return Optional.empty();
  }

  private static boolean hasLostSector(byte[] bytes) {
    int zeros = 0;
    for (int at = 0; at < bytes.length && zeros < LOST_SECTOR_BYTES; at++) {
      zeros = bytes[at] == 0 ? zeros + 1 : 0;
    }
    return zeros == LOST_SECTOR_BYTES;
  }

  private record Shape(int entryBytes, int allBytes) {}

  private static @Nullable Shape shape(Source block, long limit) throws IOException {
    long keyBytes = 0;
    for (long at = 0; at < limit; ) {
      // Every block has a restart point at offset 0, and no entry begins with four zeros.
      if (at > 0 && int32(block, at) == 0) {
        return withRestartPoints(block, (int) at, limit);
      }
      var lengths = new long[3];
      for (int field = 0; field < lengths.length; field++) {
        int next = 0x80;
        for (int shift = 0; next >= 0x80 && shift < 35; shift += 7) {
          next = block.byteAt(at++);
          lengths[field] |= (long) (next & 0x7f) << shift;
        }
        if (next >= 0x80 || lengths[0] > keyBytes) {
          return null;
        }
      }
      keyBytes = lengths[0] + lengths[1];
      if (keyBytes < Long.BYTES || keyBytes > KEY_BYTES_MAX) {
        return null;
      }
      at += lengths[1] + lengths[2];
    }
    return null;
  }

  /** Offsets rise by more than 1 each, so the first number that equals their count ends them. */
  private static @Nullable Shape withRestartPoints(Source block, int entryBytes, long limit)
      throws IOException {
    int previous = 0;
    for (int count = 1; ; count++) {
      int number = int32(block, entryBytes + 4L * count);
      int end = entryBytes + 4 * (count + 1);
      if ((number & RESTART_COUNT_MASK) == count) {
        return end + TRAILER_BYTES <= limit && block.byteAt(end) == 0
            ? new Shape(entryBytes, end + TRAILER_BYTES)
            : null;
      }
      if (number <= previous || number >= entryBytes) {
        return null;
      }
      previous = number;
    }
  }

  private static int int32(Source block, long at) throws IOException {
    return block.byteAt(at)
        | block.byteAt(at + 1) << 8
        | block.byteAt(at + 2) << 16
        | block.byteAt(at + 3) << 24;
  }

  long end() {
    return start + bytes.length;
  }

  /**
   * The random number that RocksDB must have mixed into the checksum, if this block is intact. It
   * is the same for all blocks of a table.
   */
  int salt() {
    return salt(start, bytes);
  }

  private static int salt(long start, byte[] bytes) {
    int stored = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(bytes.length - 4);
    int hash = (int) Hashing.xxh3_64().hashBytesToLong(bytes, 0, bytes.length - TRAILER_BYTES);
    return (stored - hash) ^ ((int) start + (int) (start >>> 32));
  }

  List<TableEntry> entries() {
    var entries = new ArrayList<TableEntry>();
    var key = new byte[0];
    for (var in = ByteBuffer.wrap(bytes, 0, entryBytes); in.hasRemaining(); ) {
      int shared = (int) varint(in);
      int further = (int) varint(in);
      var value = new byte[(int) varint(in)];
      key = Arrays.copyOf(key, shared + further);
      in.get(key, shared, further).get(value);
      entries.add(new TableEntry(key, value));
    }
    return entries;
  }

  static long varint(ByteBuffer in) {
    long number = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.get();
      number |= (long) (next & 0x7f) << shift;
      if (next >= 0) {
        return number;
      }
    }
  }
}
