package coffer.node.peer.partition;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The pieces of blobs that one node should hold. */
public record Share(Member node, ClusterMap map) {
  private static final String ANY_BLOB = "03" + "0".repeat(PieceId.BLOB_DIGITS - 2);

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

  /**
   * The digest of the node's pieces in a partition under a layout.
   *
   * @param all the digest of the scope's blobs in that partition
   * @param codable that of those among them that are {@linkplain PieceId#isCodable codable}
   */
  public Digest digest(Layout layout, int partition, Digest all, Digest codable) {
    if (all.count() == 0) {
      return Digest.EMPTY;
    }
    var copied = layout.shards().isPresent() ? all.minus(codable) : all;
    return kinds(layout, partition)
        .map(kind -> (kind instanceof PieceId.Shard ? codable : copied).as(kind))
        .reduce(Digest.EMPTY, Digest::plus);
  }

  /** The node's pieces of a stand-in for the blobs of a partition, under all layouts. */
  Stream<PieceId> kinds(int partition) {
    return map.layouts().values().stream().flatMap(layout -> kinds(layout, partition));
  }

  private Stream<PieceId> kinds(Layout layout, int partition) {
    int copies = Collections.frequency(layout.copies().row(partition), node.nodeId());
    return Stream.concat(
        IntStream.range(0, copies).mapToObj(number -> new PieceId.Copy(ANY_BLOB, number)),
        layout.shards().stream().flatMap(shards -> kinds(shards, partition)));
  }

  private Stream<PieceId> kinds(Layout.Shards shards, int partition) {
    return IntStream.range(0, shards.code().width())
        .filter(number -> shards.table().node(partition, number).equals(node.nodeId()))
        .mapToObj(number -> new PieceId.Shard(ANY_BLOB, shards.code(), number));
  }
}
