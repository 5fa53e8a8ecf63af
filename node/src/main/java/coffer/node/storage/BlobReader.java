package coffer.node.storage;

import java.util.concurrent.CompletionStage;

/** The replicas of one blob, in order of preference. Safe for use by several threads. */
public interface BlobReader {

  /** Number of replicas, at least 1. */
  int copies();

  /**
   * Reads one chunk from one replica. Fails with ServiceUnavailable when the replica cannot be
   * reached, and with InternalError when it lacks the chunk.
   *
   * @param copy from 0, below {@link #copies}
   * @return the stored bytes, which the caller must authenticate; the receiver owns the array
   */
  CompletionStage<byte[]> read(int chunk, int copy, ReadTarget into);

  /**
   * Reads from this node's replica on the calling thread, if its bytes are in memory. The caller
   * must authenticate them.
   *
   * @param from offset in the blob
   * @param length at most {@link BlobStore#CHUNK_BYTES}
   * @return false if they are not, for whatever reason; {@link #read} tells it
   */
  default boolean readCached(long from, byte[] into, int length) {
    return false;
  }

  /**
   * Reports that a replica's bytes failed authentication: it is repaired once another one proves to
   * be good.
   */
  void damaged(int copy);

  /** Reports that a replica's bytes were authentic. */
  void proved(int copy);
}
