package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The format of keys and rows in the chunk store. All numbers are big-endian.
 *
 * <pre>
 * chunk key     blob id (16) | chunk number (u32, from 0)
 * packed key    number of the table (u64) | chunk key
 * blob row      key: blob id (16); value: {@link PackedRow}
 * mark          key: blob id (16) | 0xfffffffe; value: version (u8) | number of chunks (u32)
 * </pre>
 *
 * A {@link PackedShard} has its name (19) in place of the blob id. The version of a mark is 1 when
 * all chunks are present, 2 while some may be missing.
 *
 * <p>Chunks hold ciphertext and nothing else; all but a blob's last have {@link #CHUNK_BYTES}.
 */
public final class ChunkLayout {
  /** 16 encrypted segments of 64 KiB, each with a tag of 16 bytes. */
  public static final int CHUNK_BYTES = 16 * (65_536 + 16);

  static final int KEY_BYTES = BlobId.BYTES + Integer.BYTES;

  static final int PACKED_KEY_BYTES_MAX = Long.BYTES + BlobId.NAME_BYTES + Integer.BYTES;
  private static final byte WHOLE = 1;
  private static final byte PARTIAL = 2;
  private static final int ROW_BYTES = 1 + Integer.BYTES;

  private ChunkLayout() {}

  static byte[] chunkKey(BlobId blob, int number) {
    return ByteBuffer.allocate(KEY_BYTES).put(blob.bytes()).putInt(number).array();
  }

  static byte[] packedKey(long table, BlobId blob, int number) {
    return ByteBuffer.allocate(Long.BYTES + blob.bytes().length + Integer.BYTES)
        .putLong(table)
        .put(blob.bytes())
        .putInt(number)
        .array();
  }

  /** A lower bound of the keys in a table. */
  static byte[] firstPackedKey(long table) {
    return ByteBuffer.allocate(Long.BYTES).putLong(table).array();
  }

  static PackedTables.Chunk packedChunk(byte[] packedKey) {
    var key = ByteBuffer.wrap(packedKey);
    var blob = new byte[packedKey.length - Long.BYTES - Integer.BYTES];
    key.get(Long.BYTES, blob);
    return new PackedTables.Chunk(BlobId.of(blob), key.getInt(Long.BYTES + blob.length));
  }

  static long tableOf(byte[] packedKey) {
    return ByteBuffer.wrap(packedKey).getLong();
  }

  /** An upper bound of the blob's chunk keys, which no chunk has. */
  static byte[] endKey(BlobId blob) {
    return chunkKey(blob, -1);
  }

  /** The key of the mark after the chunks of a complete large blob. */
  static byte[] markKey(BlobId blob) {
    return chunkKey(blob, -2);
  }

  static BlobId blobOf(byte[] key) {
    return BlobId.of(Arrays.copyOf(key, BlobId.BYTES));
  }

  static byte[] blobRow(int chunks, boolean whole) {
    return ByteBuffer.allocate(ROW_BYTES).put(whole ? WHOLE : PARTIAL).putInt(chunks).array();
  }

  /**
   * Number of chunks in a blob's row; throws IllegalStateException for a row of another version.
   */
  static int chunksOf(byte[] row) {
    if (row.length != ROW_BYTES || (row[0] != WHOLE && row[0] != PARTIAL)) {
      throw new IllegalStateException("unknown version of a blob's row");
    }
    return ByteBuffer.wrap(row).getInt(1);
  }

  /** Number of chunks by the mark of a large blob; 0 if some may be missing. */
  static int wholeChunksOf(byte[] mark) {
    int chunks = chunksOf(mark);
    return mark[0] == WHOLE ? chunks : 0;
  }

  public static int chunksFor(long storedBytes) {
    return Math.toIntExact((storedBytes + CHUNK_BYTES - 1) / CHUNK_BYTES);
  }
}
