package coffer.node.peer.partition;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import java.util.List;

/** The pieces of blobs that one node should hold. */
public record Share(Member node, ClusterMap map) {

  /** The share in a cluster without layouts. */
  public Share(Member node, List<Member> members) {
    this(node, ClusterMap.hashed(members));
  }

  /** That of this node, now. */
  public static Share of(ClusterView view) {
    return new Share(view.self(), view.map());
  }

  /** All nodes of the cluster. */
  public List<Member> members() {
    return map.members();
  }

  /** The node's pieces of a blob, in the order of their texts. */
  public List<PieceId> pieces(Scope scope, String blobId) {
    return scope.contains(node) ? map.piecesOf(node.nodeId(), scope, blobId) : List.of();
  }

  /** Whether the node should hold the piece with this text. */
  public boolean contains(Scope scope, String pieceId) {
    return pieces(scope, PieceId.blobOf(pieceId)).contains(PieceId.parse(pieceId));
  }
}
