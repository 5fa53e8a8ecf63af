package coffer.node.storage.file;

import coffer.node.storage.BlobId;
import coffer.node.storage.BlobStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The end of a blob's file, after its chunks, big-endian:
 *
 * <pre>
 * CRC32C of each chunk (u32 each) | bytes of all chunks (u64) | blob id (16) |
 * version (u32: 0x43424601) | CRC32C of the footer up to here (u32)
 * </pre>
 *
 * @param sums of the chunks; not to be modified
 */
record BlobFooter(BlobId blob, long storedBytes, int[] sums) {
  private static final int VERSION = 0x43424601;

  /** What is read passes through a buffer of this size, which then stays in a cache of the CPU. */
  private static final int READ_BYTES = 128 * 1024;

  private static final int FIXED_BYTES = Long.BYTES + BlobId.BYTES + 2 * Integer.BYTES;

  ByteBuffer bytes() {
    var bytes = ByteBuffer.allocate(bytesFor(sums.length));
    for (int sum : sums) {
      bytes.putInt(sum);
    }
    bytes.putLong(storedBytes).put(blob.bytes()).putInt(VERSION);
    return bytes.putInt(sum(bytes.array(), bytes.position())).flip();
  }

  /** Reads a file's footer; empty if the file does not end with a whole one. */
  static Optional<BlobFooter> of(FileChannel file) throws IOException {
    long fileBytes = file.size();
    var bytes = new byte[bytesFor(chunksIn(fileBytes))];
    return fileBytes >= bytes.length && fill(file, bytes, fileBytes - bytes.length)
        ? of(bytes, fileBytes)
        : Optional.empty();
  }

  private static Optional<BlobFooter> of(byte[] bytes, long fileBytes) {
    int chunks = chunksIn(fileBytes);
    var in = ByteBuffer.wrap(bytes);
    int last = bytes.length - Integer.BYTES;
    if (chunks == 0 || in.getInt(last) != sum(bytes, last)) {
      return Optional.empty();
    }
    var sums = new int[chunks];
    in.asIntBuffer().get(sums);
    in.position(chunks * Integer.BYTES);
    long storedBytes = in.getLong();
    var id = new byte[BlobId.BYTES];
    in.get(id);
    return storedBytes == fileBytes - bytes.length && in.getInt() == VERSION
        ? Optional.of(new BlobFooter(BlobId.of(id), storedBytes, sums))
        : Optional.empty();
  }

  /** Whether the chunk has not changed since it was written. */
  boolean matches(int chunk, byte[] bytes) {
    return sums[chunk] == sum(bytes, bytes.length);
  }

  /** Returns false when the file ends before. */
  static boolean fill(FileChannel file, byte[] bytes, long from) throws IOException {
    var into = ByteBuffer.wrap(bytes);
    while (into.position() < bytes.length) {
      into.limit(Math.min(bytes.length, into.position() + READ_BYTES));
      if (file.read(into, from + into.position()) < 0) {
        return false;
      }
    }
    return true;
  }

  static int bytesFor(int chunks) {
    return chunks * Integer.BYTES + FIXED_BYTES;
  }

  /** Number of chunks in a whole file of this length, or 0. */
  static int chunksIn(long fileBytes) {
    long perChunk = BlobStore.CHUNK_BYTES + Integer.BYTES;
    long bytes = fileBytes - FIXED_BYTES;
    return bytes <= Integer.BYTES ? 0 : Math.toIntExact((bytes + perChunk - 1) / perChunk);
  }

  static int sum(byte[] bytes, int length) {
    var crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }
}
