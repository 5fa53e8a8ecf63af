package coffer.node.storage.repair;

import coffer.node.peer.partition.Difference;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Some pieces of a blob, with the scope of its placement.
 *
 * @param storedBytes the blob's length; 0 unless it was read from the list of blobs
 */
record BlobPieces(Scope scope, String blobId, long storedBytes, List<PieceId> pieces) {

  /** The pieces of one kind among some differences, blob by blob. */
  static List<BlobPieces> of(List<Difference> differences, Difference.Kind kind) {
    var byBlob = new LinkedHashMap<ListedBlob, List<PieceId>>();
    for (var difference : differences) {
      if (difference.kind() == kind) {
        byBlob
            .computeIfAbsent(difference.listed().orElseThrow(), _ -> new ArrayList<>())
            .add(PieceId.parse(difference.pieceId()));
      }
    }
    return byBlob.entrySet().stream().map(blob -> of(blob.getKey(), blob.getValue())).toList();
  }

  static BlobPieces of(ListedBlob blob, List<PieceId> pieces) {
    return new BlobPieces(blob.scope(), blob.blobId(), blob.storedBytes(), pieces);
  }

  BlobPieces with(List<PieceId> others) {
    return new BlobPieces(scope, blobId, storedBytes, others);
  }

  /** Those of the pieces that the node should hold. */
  BlobPieces within(Share share) {
    return with(pieces.stream().filter(share.pieces(scope, blobId)::contains).toList());
  }

  List<String> texts() {
    return pieces.stream().map(PieceId::text).toList();
  }

  boolean isListed() {
    return storedBytes > 0;
  }
}
