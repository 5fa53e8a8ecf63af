package coffer.node.storage.rebuild;

import coffer.node.peer.Member;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;

/**
 * A whole piece that a node has reported.
 *
 * @param chunks of a copy, or cells of a shard
 * @param bytes its length; 0 if the node does not tell it
 */
public record Source(Member node, PieceId piece, int chunks, long bytes) {

  public Source(Member node, HeldBlob held) {
    this(node, PieceId.parse(held.blobId()), held.chunks(), held.storedBytes());
  }

  public Slot slot() {
    return new Slot(piece, node.nodeId());
  }
}
