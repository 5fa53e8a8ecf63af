package coffer.node.storage;

import java.util.concurrent.CompletionStage;

/**
 * The reader of one blob, wherever its pieces are. Safe for use by several threads. Stages fail
 * with {@link StorageFailures#lost} when all nodes have answered and no way to a chunk is left, and
 * otherwise with ServiceUnavailable or SlowDown.
 */
public interface BlobReader {

  /** A chunk as it was read in one way. */
  interface Reading {
    /** The stored bytes, which the caller must authenticate; it owns the array. */
    byte[] bytes();

    /** Reports that the bytes are authentic; pieces that failed before are then repaired. */
    void proved();

    /** Reports that the bytes are not authentic, and reads the chunk in another way. */
    CompletionStage<Reading> another();
  }

  /**
   * Reads one chunk.
   *
   * @param wanted all that the caller is going to read, in order; what the chunk has outside of it
   *     may be arbitrary
   */
  CompletionStage<Reading> read(int chunk, StoredRange wanted);

  /**
   * Reads only some bytes of one chunk, from the pieces that seem best. The caller must
   * authenticate them. After any failure it uses {@link #read}, which searches for other pieces and
   * reports damage.
   */
  CompletionStage<byte[]> readRange(StoredRange range);

  /** Announces that this range is about to be read, so that its start may be fetched now. */
  default void expect(StoredRange wanted) {}

  /**
   * Reads from a piece on this node on the calling thread, if its bytes are in memory. The caller
   * must authenticate them.
   *
   * @param from offset of a segment in the blob
   * @param length at most {@link BlobStore#CHUNK_BYTES}
   * @return the number of bytes read: all, or fewer whole segments; 0 if there are none in memory,
   *     for whatever reason, which {@link #read} tells
   */
  default int readCached(long from, byte[] into, int length) {
    return 0;
  }
}
