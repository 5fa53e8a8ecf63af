package coffer.node.storage.rebuild;

import coffer.node.peer.Member;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.piece.Pieces;
import coffer.node.storage.search.PieceSearch;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * A whole piece that a node has reported.
 *
 * @param chunks of a copy, or cells of a shard
 * @param bytes its length; 0 if the node does not tell it
 */
public record Source(Member node, PieceId piece, int chunks, long bytes)
    implements PieceSearch.Reported {

  public Source(Member node, HeldBlob held) {
    this(node, PieceId.parse(held.blobId()), held.chunks(), held.storedBytes());
  }

  /** Asks a node for its sources of some blobs; the question of a {@link PieceSearch}. */
  public static CompletionStage<List<Source>> on(Member node, List<String> blobIds, Pieces pieces) {
    return pieces
        .at(node, blobIds)
        .thenApply(held -> held.stream().map(one -> new Source(node, one)).toList());
  }

  @Override
  public Slot slot() {
    return new Slot(piece, node.nodeId());
  }
}
