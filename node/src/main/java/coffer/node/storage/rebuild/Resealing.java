package coffer.node.storage.rebuild;

import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobStore;
import coffer.node.storage.ShardSums;
import coffer.node.storage.StoredRange;
import coffer.node.storage.disk.LocalBlobs;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A shard from its own file on this node, after that file has lost its footer. The checksums of the
 * cells were in the footer, so the cells are read unchecked. Together they must have the checksum
 * that the other shards record for this one.
 */
final class Resealing implements Recipe {
  private final LocalBlobs local;
  private final PieceId.Shard shard;
  private final ShardCells siblings;
  private final ShardSums.Sum sum = new ShardSums.Sum();

  Resealing(LocalBlobs local, PieceId.Shard shard, ShardCells siblings) {
    this.local = local;
    this.shard = shard;
    this.siblings = siblings;
  }

  @Override
  public int steps() {
    return siblings.stripes().count();
  }

  @Override
  public long pieceBytes() {
    return siblings.stripes().shardBytes();
  }

  @Override
  public int cellsInMemory() {
    return 1;
  }

  /** Reads by position, because the length of a truncated file no longer tells where cells end. */
  @Override
  public CompletionStage<Step> read(int step) {
    long from = (long) step * BlobStore.CHUNK_BYTES;
    int length = siblings.stripes().cellBytes(step);
    return local
        .readRange(shard.text(), new StoredRange(from, from + length))
        .thenApply(cell -> new Step(new byte[][] {cell}, length, () -> sum.add(cell, length)));
  }

  @Override
  public Optional<ShardSums> verify() {
    if (sum.value() != siblings.sums().sums()[shard.number()]) {
      throw new WrongRebuildException("a shard without a footer has damaged cells too");
    }
    return Optional.of(siblings.sums());
  }
}
