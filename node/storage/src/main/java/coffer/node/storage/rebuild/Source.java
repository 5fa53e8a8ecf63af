package coffer.node.storage.rebuild;

import coffer.node.peer.Member;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.piece.Pieces;
import coffer.node.storage.search.Patience;
import coffer.node.storage.search.PieceSearch;
import java.util.HashSet;
import java.util.List;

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

  /** Begins a search for the sources on these nodes. */
  public static PieceSearch<Source> search(Pieces pieces, List<Member> nodes, Patience patience) {
    return new PieceSearch<>(
        nodes,
        (node, blobIds) ->
            pieces
                .at(node, blobIds)
                .thenApply(held -> held.stream().map(one -> new Source(node, one)).toList()),
        patience,
        new HashSet<>());
  }

  @Override
  public Slot slot() {
    return new Slot(piece, node.nodeId());
  }
}
