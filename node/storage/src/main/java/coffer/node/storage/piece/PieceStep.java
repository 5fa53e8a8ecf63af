package coffer.node.storage.piece;

import coffer.node.storage.ShardSums;
import coffer.node.storage.SharedArray;
import java.util.Optional;

/**
 * What one call takes to a piece: a cell, the end of the piece, or both. The cell of a copy is a
 * whole chunk.
 *
 * @param sums the checksums of all shards, which come with the end of a shard
 */
public record PieceStep(Optional<SharedArray> cell, boolean last, Optional<ShardSums> sums) {

  /** The end of a copy whose last chunk was not known to be the last. */
  public static final PieceStep END = new PieceStep(Optional.empty(), true, Optional.empty());

  /** A chunk of a copy, or a cell of a shard that does not end it. */
  public static PieceStep of(SharedArray cell, boolean last) {
    return new PieceStep(Optional.of(cell), last, Optional.empty());
  }

  /** The length of its cell; 0 without one. */
  public int bytes() {
    return cell.isPresent() ? cell.get().length : 0;
  }

  /** Adds a reader of its cell. */
  public PieceStep share() {
    cell.ifPresent(SharedArray::share);
    return this;
  }

  /** Ends one reader of its cell. */
  public void release() {
    cell.ifPresent(SharedArray::release);
  }
}
