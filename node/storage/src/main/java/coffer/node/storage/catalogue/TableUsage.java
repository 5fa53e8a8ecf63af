package coffer.node.storage.catalogue;

/**
 * How much of a table of packed blobs is still needed. It guides the choice of tables to compact,
 * and tells whether a row still refers to a damaged block. The rows of the blobs decide which
 * readable chunks are kept.
 *
 * @param written the weight of all its chunks; 0 while that is unknown
 * @param live the weight of those that rows refer to
 */
public record TableUsage(long table, long written, long live) {
  private static final int WEIGHT_MIN = 4096;

  /**
   * The weight of a chunk: its length, but so much at least that a limit of weight also limits the
   * number of chunks.
   */
  public static int weight(int chunkBytes) {
    return Math.max(chunkBytes, WEIGHT_MIN);
  }
}
