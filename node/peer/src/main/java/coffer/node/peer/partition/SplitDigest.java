package coffer.node.peer.partition;

import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.PieceId;

/**
 * The digest of some blobs, and that of the {@linkplain PieceId#isCodable codable} ones among them.
 * Under a layout, the digest of any node's pieces follows from the two.
 */
public record SplitDigest(Digest all, Digest codable) {
  public static final SplitDigest EMPTY = new SplitDigest(Digest.EMPTY, Digest.EMPTY);

  /** The digests without one of their blobs. */
  public SplitDigest without(String blobId) {
    var blob = Digest.of(blobId);
    return new SplitDigest(
        all.minus(blob), PieceId.isCodable(blobId) ? codable.minus(blob) : codable);
  }

  /** The digest of a node's pieces of these blobs, which are in the partition. */
  public Digest ofShare(Share share, Layout layout, int partition) {
    return share.digest(layout, partition, all, codable);
  }
}
