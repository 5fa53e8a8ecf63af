package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.ShardSums;

/** A blob that is being written, by one thread at a time. Blocks. */
sealed interface OpenBlob
    permits CheckedBlob, PackedBlob, PackedShard, IncomingBlob, LargeBlob, FileBlob {

  BlobId id();

  /**
   * Appends the next chunk.
   *
   * @param bytes the first {@code length} bytes are consumed before this returns
   * @param length {@link ChunkLayout#CHUNK_BYTES}, or less for the last
   */
  void append(byte[] bytes, int length);

  /** Reads a whole chunk that was appended. */
  default byte[] reread(int chunk) {
    throw new IllegalArgumentException("not a file");
  }

  /** Gives a shard what its footer needs; before it is finished. */
  default void describe(ShardSums sums) {
    throw new IllegalArgumentException("not a shard");
  }

  /** Makes all chunks durable before it returns. */
  void finish();

  /**
   * As {@link #finish}, unless that would have to wait for another thread's sync; then {@link
   * #finish} must still be called.
   *
   * @return whether the blob is finished
   */
  boolean finishIfFree();

  /** Deletes what was written. Call instead of {@link #finish}, or after it failed. */
  void abandon();
}
