package coffer.node.storage.piece;

import java.util.concurrent.CompletionStage;

/** The writer of one copy or shard. A stage succeeds only if all before it have. */
public interface PieceWriter {
  /**
   * Writes a cell, or makes the piece durable, or both.
   *
   * @param cells the number of cells before this step
   */
  CompletionStage<Void> write(int cells, PieceStep step);

  /**
   * Deletes what was written, finished or not, but not what the node has fetched from others
   * meanwhile.
   */
  void abandon();

  /** Reads a cell of the finished piece, verified by its checksum on disk. */
  CompletionStage<byte[]> read(int cell);

  /** Whether the next call may be made before the stage of the last one has completed. */
  boolean takesMore();

  /** Whether its node is far behind with the cells of all blobs together. */
  boolean backlogged();
}
