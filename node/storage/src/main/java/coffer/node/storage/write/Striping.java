package coffer.node.storage.write;

import coffer.node.storage.SharedArray;
import coffer.node.storage.piece.PieceWriter;
import coffer.node.storage.piece.PlacedPiece;
import coffer.node.storage.quorum.QuorumWrite;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The part of a {@link QuorumWriter} that differs between copies and shards. It cuts chunks into
 * cells, hands them to {@link QuorumWriter#send}, and decides when the caller may append more. All
 * its methods run in the writer's serial executor, and one that throws fails the blob.
 */
sealed interface Striping permits CopyStriping, ShardStriping {
  /**
   * Takes the next chunk, and releases it when it is no longer needed.
   *
   * @param accepted to complete when there is room for more, and the chunk is part of the remains
   */
  void append(SharedArray chunk, CompletableFuture<Void> accepted);

  /** There are no more chunks. May be repeated. */
  void end();

  /** The next chunk is far off. */
  default void pause() {}

  /** Called four times a second while a blob that can restart is open. */
  default void poll() {}

  /** Called after each event, to complete or fail the appends that wait. */
  void advanced(QuorumWrite write);

  /**
   * Called once, after the loss of the quorum. Ends the pieces if they are being salvaged.
   *
   * @param flushed the finished pieces. By the time of a read there are enough, and there may be
   *     more later
   */
  CompletionStage<BlobRemains> remains(Map<PlacedPiece, PieceWriter> flushed);
}
