package coffer.node.runtime.rocksdb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The intact beginning of a write-ahead log or manifest of RocksDB. Such a file consists of blocks
 * of 32 KiB, and each record has a masked CRC-32C (4), a length (2), a type (1) and its content.
 *
 * @param intactBytes the length up to the first record that is incomplete or damaged
 * @param endsCleanly whether the rest is only what a crash leaves: zeros, or a part of one record
 */
public record LogFile(long intactBytes, boolean endsCleanly) {
  private static final int BLOCK_BYTES = 32 << 10;
  private static final int HEADER_BYTES = 7;

  /** The types from 1 to this one mark a whole record, and its first, middle and last fragment. */
  private static final int LAST_FRAGMENT = 4;

  /** Reads the whole file. Blocks. */
  public static LogFile check(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      for (long start = 0; ; start += BLOCK_BYTES) {
        var block = in.readNBytes(BLOCK_BYTES);
        int end = endOfIntactRecords(block);
        if (end + HEADER_BYTES <= block.length) {
          return new LogFile(
              start + end, isCutShort(block, end) || onlyZerosFollow(block, end, in));
        }
        if (block.length < BLOCK_BYTES) {
          return new LogFile(start + end, true);
        }
      }
    }
  }

  private static int endOfIntactRecords(byte[] block) {
    int at = 0;
    while (at + HEADER_BYTES <= block.length && recordEnd(block, at) <= block.length) {
      int typeAt = at + HEADER_BYTES - 1;
      var crc = new CRC32C();
      crc.update(block, typeAt, recordEnd(block, at) - typeAt);
      if (BlobFile.masked(crc) != fields(block).getInt(at)) {
        break;
      }
      at = recordEnd(block, at);
    }
    return at;
  }

  private static boolean isCutShort(byte[] block, int at) {
    int type = block[at + HEADER_BYTES - 1];
    int end = recordEnd(block, at);
    return type >= 1 && type <= LAST_FRAGMENT && end > block.length && end <= BLOCK_BYTES;
  }

  private static boolean onlyZerosFollow(byte[] block, int from, InputStream rest)
      throws IOException {
    var bytes = Arrays.copyOfRange(block, from, block.length);
    while (bytes.length > 0 && Arrays.equals(bytes, new byte[bytes.length])) {
      bytes = rest.readNBytes(BLOCK_BYTES);
    }
    return bytes.length == 0;
  }

  private static int recordEnd(byte[] block, int at) {
    return at + HEADER_BYTES + fields(block).getChar(at + Integer.BYTES);
  }

  private static ByteBuffer fields(byte[] block) {
    return ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
  }
}
