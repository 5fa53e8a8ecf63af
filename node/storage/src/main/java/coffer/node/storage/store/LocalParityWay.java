package coffer.node.storage.store;

import coffer.node.peer.Member;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.StoredRange;
import coffer.node.storage.erasure.Stripes;
import coffer.node.storage.piece.PlacedPiece;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The decoding of a sound stripe from this node's parity, which costs less than to fetch the data
 * cells that it replaces.
 */
record LocalParityWay(ShardWay decoding) implements Way {
  /**
   * Empty unless it saves a fetch, and reads at most one cell more than the range needs.
   *
   * @param shards of this code, the nearest first
   */
  static Optional<Way> of(
      Stripes stripes, List<PlacedPiece> shards, Member self, StoredRange wanted) {
    int data = stripes.code().data();
    var needed = ShardWay.needed(stripes, ShardWay.restOfStripe(stripes, wanted));
    if (needed.size() < Math.max(2, data - 1)) {
      return Optional.empty();
    }
    var direct = shards.stream().filter(one -> needed.contains(one.piece().number())).toList();
    var nearest =
        shards.stream()
            .filter(one -> one.isOn(self) || direct.contains(one))
            .sorted(
                Comparator.comparing((PlacedPiece one) -> !one.isOn(self))
                    .thenComparing(one -> !direct.contains(one)))
            .limit(data)
            .toList();
    return ShardWay.of(stripes, nearest, wanted).filter(Way::decodes).map(LocalParityWay::new);
  }

  @Override
  public List<Cell> cells() {
    return decoding.cells();
  }

  @Override
  public int lastChunk() {
    return decoding.lastChunk();
  }

  /** Without the chunks that it gives, for which the reader has reserved memory. */
  @Override
  public long extraBytes() {
    int cell = cells().getFirst().length();
    return cell < BlobStore.CHUNK_BYTES
        ? decoding.extraBytes()
        : (decoding.missing().size() + 1L) * cell;
  }

  @Override
  public boolean decodes() {
    return true;
  }

  @Override
  public List<byte[]> chunks(List<byte[]> read, CiphertextBuffers buffers) {
    return decoding.chunks(read, buffers);
  }
}
