package coffer.node.runtime.rocksdb;

import coffer.durable.DurableFile;
import coffer.node.runtime.DamagedFile;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * The check and the erasure of records in RocksDB's blob files, for which RocksDB has no calls.
 * Numbers are little endian, checksums are masked CRC-32C ({@code db/blob/blob_log_format.h}):
 *
 * <pre>
 * header  magic (4) | version 1 (4) | column family (4) | flags, compression, expiration (18)
 * record  key length (8) | value length (8) | expiration (8) | checksum of these (4)
 *         | checksum of the rest (4) | key | value
 * footer  magic (4) | number of records (8) | expiration (16) | checksum of these (4)
 * </pre>
 */
public final class BlobFile {
  private static final int MAGIC = 0x00248f37;
  private static final int HEADER_BYTES = 30;
  private static final int RECORD_HEAD_BYTES = 32;
  private static final int FOOTER_BYTES = 32;
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int MASK = 0xa282ead8;

  /** One name for all, so that the next erasure deletes what a crash has left. */
  private static final String COPY = "erasing";

  private BlobFile() {}

  /** Whether a file of a database's folder is a blob file, by its name. */
  public static boolean is(Path file) {
    return file.toString().endsWith(".blob");
  }

  /**
   * Reads all of a file of the default column family, without compression and expiration.
   *
   * @return whether it is whole
   */
  public static boolean isWhole(Path file) throws IOException {
    try (var in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
      var header = ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      if (!read(in, HEADER_BYTES).equals(header.putInt(MAGIC).putInt(1).clear())) {
        return false;
      }
      var buffer = new byte[BUFFER_BYTES];
      long records = 0;
      for (long left = Files.size(file) - HEADER_BYTES - FOOTER_BYTES; left > 0; records++) {
        var head = read(in, RECORD_HEAD_BYTES);
        long bytes = head.getLong(0) + head.getLong(8);
        if (!checks(head, 24) || checksum(in, bytes, buffer) != head.getInt(28)) {
          return false;
        }
        left -= RECORD_HEAD_BYTES + bytes;
      }
      var footer = read(in, FOOTER_BYTES);
      return isFooter(footer) && footer.getLong(4) == records;
    } catch (EOFException cut) {
      return false;
    }
  }

  /** Whether the writer of a file has come to its end. An unreadable footer counts as none. */
  public static boolean hasFooter(Path file) throws IOException {
    var damaged = new DamagedFile(file);
    long at = damaged.size() - FOOTER_BYTES;
    return at >= HEADER_BYTES
        && isFooter(ByteBuffer.wrap(damaged.read(at, FOOTER_BYTES)).order(ByteOrder.LITTLE_ENDIAN));
  }

  private static boolean isFooter(ByteBuffer bytes) {
    return bytes.getInt(0) == MAGIC && checks(bytes, 28);
  }

  /** Reads the value at an offset, unless its record is missing or damaged. */
  static Optional<byte[]> value(Path file, byte[] key, long offset, int length) throws IOException {
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    int before = Integer.BYTES + key.length;
    var stored = new DamagedFile(file).read(offset - before, before + length);
    var crc = new CRC32C();
    crc.update(key);
    crc.update(stored, before, length);
    return masked(crc) == ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN).getInt()
        ? Optional.of(Arrays.copyOfRange(stored, before, stored.length))
        : Optional.empty();
  }

  /** The present value of a key. */
  @FunctionalInterface
  public interface Values {
    byte @Nullable [] of(byte[] key) throws RocksDBException;
  }

  /**
   * Overwrites with zeros the values that keys with a given first byte no longer have. No table may
   * refer to them any more. Durable when it returns, and can be repeated after a crash. Other hard
   * links keep their content, since the tables beside them may still refer to it.
   */
  public static void erase(Path file, byte kind, Values present)
      throws IOException, RocksDBException {
    deleteCopy(file.resolveSibling(""));
    var records = earlierValues(file, kind, present);
    if (Files.getAttribute(file, "unix:nlink").equals(1)) {
      zero(file, records);
    } else if (!records.isEmpty()) {
      zeroInCopy(file, records);
    }
  }

  /** Deletes what a crash has left of {@link #zeroInCopy} in a database's folder. */
  public static void deleteCopy(Path folder) throws IOException {
    Files.deleteIfExists(folder.resolve(COPY));
  }

  /**
   * Replaces a file, atomically and durably, by a copy in which some values are zeros. Readers and
   * other hard links keep the old content.
   *
   * @param records from {@link #earlierValues}; no table may refer to them any more
   */
  public static void zeroInCopy(Path file, List<Long> records) throws IOException {
    var copy = file.resolveSibling(COPY);
    try {
      Files.copy(file, copy);
      zero(copy, records);
      Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(copy);
    }
    DurableFile.forceFolder(file.resolveSibling(""));
  }

  /**
   * The offsets of the records whose key has a given first byte and no longer has that value,
   * without those that are erased already.
   */
  public static List<Long> earlierValues(Path file, byte kind, Values present)
      throws IOException, RocksDBException {
    var records = new ArrayList<Long>();
    try (var channel = FileChannel.open(file)) {
      var in = Channels.newInputStream(channel);
      long end = channel.size() - FOOTER_BYTES;
      for (long at = HEADER_BYTES; at < end; ) {
        channel.position(at);
        var head = read(in, RECORD_HEAD_BYTES + 1);
        if (!checks(head, 24)) {
          throw RowFiles.damage(file + " has a wrong checksum");
        }
        int keyBytes = Math.toIntExact(head.getLong(0));
        int valueBytes = Math.toIntExact(head.getLong(8));
        if (head.get(RECORD_HEAD_BYTES) == kind) {
          channel.position(at + RECORD_HEAD_BYTES);
          var key = read(in, keyBytes).array();
          var value = read(in, valueBytes).array();
          // A crash may have left the zeros without their checksum.
          boolean erased =
              Arrays.equals(value, new byte[valueBytes])
                  && head.getInt(28) == checksumWithZeros(key, valueBytes);
          if (!erased && !Arrays.equals(value, present.of(key))) {
            records.add(at);
          }
        }
        at += RECORD_HEAD_BYTES + keyBytes + valueBytes;
      }
    }
    return records;
  }

  private static void zero(Path file, List<Long> records) throws IOException {
    try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      var in = Channels.newInputStream(channel);
      for (long at : records) {
        channel.position(at);
        var head = read(in, RECORD_HEAD_BYTES);
        var key = read(in, Math.toIntExact(head.getLong(0))).array();
        writeZeros(channel.position(at + 28), key, Math.toIntExact(head.getLong(8)));
      }
      channel.force(false);
    }
  }

  private static int checksumWithZeros(byte[] key, int valueBytes) {
    var crc = new CRC32C();
    crc.update(Arrays.copyOf(key, key.length + valueBytes));
    return masked(crc);
  }

  /** Writes a record from its second checksum on. */
  private static void writeZeros(FileChannel channel, byte[] key, int valueBytes)
      throws IOException {
    var rest = Arrays.copyOf(key, key.length + valueBytes);
    var bytes = ByteBuffer.allocate(Integer.BYTES + rest.length).order(ByteOrder.LITTLE_ENDIAN);
    Channels.newOutputStream(channel)
        .write(bytes.putInt(checksumWithZeros(key, valueBytes)).put(rest).array());
  }

  private static ByteBuffer read(InputStream in, int length) throws IOException {
    var bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException();
    }
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Whether the first bytes are followed by their checksum. */
  private static boolean checks(ByteBuffer bytes, int length) {
    var crc = new CRC32C();
    crc.update(bytes.array(), 0, length);
    return masked(crc) == bytes.getInt(length);
  }

  private static int checksum(InputStream in, long length, byte[] buffer) throws IOException {
    var crc = new CRC32C();
    for (long left = length; left > 0; ) {
      int read = in.read(buffer, 0, (int) Math.min(left, buffer.length));
      if (read < 0) {
        throw new EOFException();
      }
      crc.update(buffer, 0, read);
      left -= read;
    }
    return masked(crc);
  }

  static int masked(CRC32C crc) {
    return Integer.rotateRight((int) crc.getValue(), 15) + MASK;
  }
}
