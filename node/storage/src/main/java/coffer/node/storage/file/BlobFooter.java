package coffer.node.storage.file;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobStore;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.ShardSums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The end of a blob's file, after its chunks, big-endian:
 *
 * <pre>
 * CRC32C of each chunk (u32 each) | bytes of all chunks (u64) | key of the blob (16) |
 * version (u32: 0x43424601) | CRC32C of the footer up to here (u32)
 * </pre>
 *
 * A shard has version 0x43424602, its name (19) in place of the key, and after that {@link
 * ShardSums}, padded with zeros to the length of the widest code.
 *
 * @param sums of the chunks; not to be modified
 * @param shards present for a shard, and only then
 */
record BlobFooter(BlobId blob, long storedBytes, int[] sums, Optional<ShardSums> shards) {
  /** What is read passes through a buffer of this size, which then stays in a cache of the CPU. */
  private static final int READ_BYTES = 128 * 1024;

  private static final int SHARD_SUMS_BYTES = Long.BYTES + Code.WIDTH_MAX * Integer.BYTES;

  /** The two versions of a footer. */
  enum Form {
    COPY(0x43424601, BlobId.BYTES, 0),
    SHARD(0x43424602, BlobId.BYTES + 3, SHARD_SUMS_BYTES);

    private final int version;
    private final int idBytes;
    private final int fixedBytes;

    Form(int version, int idBytes, int moreBytes) {
      this.version = version;
      this.idBytes = idBytes;
      fixedBytes = Long.BYTES + idBytes + moreBytes + 2 * Integer.BYTES;
    }

    static Form of(BlobId blob) {
      return blob.isShard() ? SHARD : COPY;
    }

    /** Number of chunks in a whole file of this length, or 0. */
    int chunksIn(long fileBytes) {
      long bytes = fileBytes - fixedBytes;
      return bytes <= Integer.BYTES
          ? 0
          : Math.toIntExact(Math.ceilDiv(bytes, BlobStore.CHUNK_BYTES + Integer.BYTES));
    }

    /** The length of the footer of a whole file of this length. */
    int bytesIn(long fileBytes) {
      return chunksIn(fileBytes) * Integer.BYTES + fixedBytes;
    }
  }

  /** Fails with {@link Kind#DAMAGED} for a shard that is not the one that its sums describe. */
  BlobFooter {
    if (blob.isShard() != shards.isPresent()) {
      throw new IllegalArgumentException("shards, and only they, end with the sums of shards");
    }
    if (shards.isPresent() && !shards.get().describes((PieceId.Shard) blob.piece(), sums)) {
      throw new ChunkStoreException(Kind.DAMAGED, "shard " + blob + " does not have its checksum");
    }
  }

  ByteBuffer bytes() {
    var form = Form.of(blob);
    var bytes = ByteBuffer.allocate(sums.length * Integer.BYTES + form.fixedBytes);
    for (int sum : sums) {
      bytes.putInt(sum);
    }
    bytes.putLong(storedBytes).put(blob.bytes());
    shards.ifPresent(all -> bytes.put(Arrays.copyOf(all.bytes(), SHARD_SUMS_BYTES)));
    bytes.putInt(form.version);
    return bytes.putInt(sum(bytes.array(), bytes.position())).flip();
  }

  /** Reads a file's footer; empty if the file does not end with a whole one of this form. */
  static Optional<BlobFooter> of(FileChannel file, Form form) throws IOException {
    long fileBytes = file.size();
    var bytes = new byte[form.bytesIn(fileBytes)];
    return fileBytes >= bytes.length && fill(file, bytes, fileBytes - bytes.length)
        ? of(bytes, fileBytes, form)
        : Optional.empty();
  }

  private static Optional<BlobFooter> of(byte[] bytes, long fileBytes, Form form) {
    int chunks = form.chunksIn(fileBytes);
    var in = ByteBuffer.wrap(bytes);
    int last = bytes.length - Integer.BYTES;
    if (chunks == 0
        || in.getInt(last) != sum(bytes, last)
        || in.getInt(last - Integer.BYTES) != form.version) {
      return Optional.empty();
    }
    var sums = new int[chunks];
    in.asIntBuffer().get(sums);
    in.position(chunks * Integer.BYTES);
    long storedBytes = in.getLong();
    var blob = BlobId.of(take(in, form.idBytes));
    var shards =
        blob.isShard() && blob.piece() instanceof PieceId.Shard shard
            ? Optional.of(ShardSums.of(take(in, ShardSums.bytesOf(shard.code()))))
            : Optional.<ShardSums>empty();
    return storedBytes == fileBytes - bytes.length
        ? Optional.of(new BlobFooter(blob, storedBytes, sums, shards))
        : Optional.empty();
  }

  private static byte[] take(ByteBuffer in, int length) {
    var bytes = new byte[length];
    in.get(bytes);
    return bytes;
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

  static int sum(byte[] bytes, int length) {
    var crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }
}
