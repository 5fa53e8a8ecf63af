package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.catalogue.Entry;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;

/**
 * The row of a packed blob. Its key is the blob id, its value, big-endian:
 *
 * <pre>
 * version (u8: 3 all chunks are present, 4 some may be missing) | bytes of the last chunk (u32) |
 * number of the file of each chunk (u64 each; 0 for a missing one)
 * </pre>
 *
 * @param files the table of each chunk; not to be modified
 */
record PackedRow(boolean whole, int lastBytes, long[] files) {
  private static final byte WHOLE = 3;
  private static final byte PARTIAL = 4;
  private static final int HEAD_BYTES = 1 + Integer.BYTES;

  static PackedRow of(byte[] row) {
    if (row.length <= HEAD_BYTES
        || (row[0] != WHOLE && row[0] != PARTIAL)
        || (row.length - HEAD_BYTES) % Long.BYTES != 0) {
      throw new IllegalStateException("unknown version of a blob's row");
    }
    var files = new long[(row.length - HEAD_BYTES) / Long.BYTES];
    ByteBuffer.wrap(row, HEAD_BYTES, row.length - HEAD_BYTES).asLongBuffer().get(files);
    return new PackedRow(row[0] == WHOLE, ByteBuffer.wrap(row).getInt(1), files);
  }

  byte[] bytes() {
    var row = ByteBuffer.allocate(HEAD_BYTES + files.length * Long.BYTES);
    row.put(whole ? WHOLE : PARTIAL).putInt(lastBytes).asLongBuffer().put(files);
    return row.array();
  }

  int chunks() {
    return files.length;
  }

  /** Number of chunks if all are present, else 0. */
  int wholeChunks() {
    return whole ? chunks() : 0;
  }

  Entry entry(BlobId blob) {
    return new Entry(blob, wholeChunks(), Math.max(0, bytesThere() - PackedShard.sumsBytes(blob)));
  }

  /** The table of a chunk; 0 when it is in none. */
  long file(int chunk) {
    return chunk >= 0 && chunk < files.length ? files[chunk] : 0;
  }

  int bytesOf(int chunk) {
    return chunk + 1 == files.length ? lastBytes : ChunkLayout.CHUNK_BYTES;
  }

  long bytesThere() {
    return IntStream.range(0, files.length)
        .filter(chunk -> files[chunk] != 0)
        .mapToLong(this::bytesOf)
        .sum();
  }

  /** A copy with the chunk moved to another table; unchanged when it is not in {@code from}. */
  PackedRow moved(int chunk, long from, long to) {
    if (file(chunk) != from) {
      return this;
    }
    var after = files.clone();
    after[chunk] = to;
    return new PackedRow(whole, lastBytes, after);
  }
}
