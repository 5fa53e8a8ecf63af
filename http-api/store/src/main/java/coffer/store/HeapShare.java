package coffer.store;

import coffer.cache.Caches;

/**
 * The division of the heap among the buffers of a node. Each kind has a budget of its own, so that
 * none waits for another, and together they fit into the heap when all are full.
 */
public enum HeapShare {
  /** The buffers of uploads and downloads. */
  TRANSFERS(30),
  /** Cells that a quorum has stored, and that further copies or shards have yet to. */
  LAGGING(10),
  /** The stripes of uploads that are being erasure-coded. */
  STRIPES(18),
  /** Chunks that other nodes have sent, until they are on a drive. */
  PEER_CHUNKS(16),
  /** The cells of reads that decode. */
  DECODING(6),
  /** Chunks that were read or decoded before their download needs them. */
  READ_AHEAD(7),
  /** The stripes of repairs and conversions. */
  REBUILDING(9),
  /** Request bodies that are read whole. */
  BODIES(4);

  private final int percent;

  HeapShare(int percent) {
    this.percent = percent;
  }

  /** What clients' connections may hold of unread requests. Their number follows the whole heap. */
  public static long ofConnections(long heapBytes) {
    return heapBytes / 8;
  }

  /** What connections may hold for clients that have stopped reading, beyond a segment each. */
  public static long ofStalledResponses(long heapBytes) {
    return heapBytes / 16;
  }

  /** What slow downloads may hold for the lists of their objects' parts. */
  public static long ofPartLists(long heapBytes) {
    return heapBytes / 16;
  }

  /** The budget in this process. */
  public long bytes() {
    return of(Runtime.getRuntime().maxMemory());
  }

  /** The budget in a heap of this size. */
  public long of(long heapBytes) {
    long rest = heapBytes - ofConnections(heapBytes) - Caches.RESIDENT_BYTES;
    return Math.max(rest, heapBytes / 4) * percent / 100;
  }
}
