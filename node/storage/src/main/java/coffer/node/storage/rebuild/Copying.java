package coffer.node.storage.rebuild;

import coffer.node.storage.BlobStore;
import coffer.node.storage.ShardSums;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Copies of a blob, from its chunks. */
final class Copying implements Recipe {
  private final BlobChunks blob;
  private final int copies;
  private final ChunkCheck check;

  Copying(BlobChunks blob, int copies) {
    this.blob = blob;
    this.copies = copies;
    check = blob.check();
  }

  @Override
  public int steps() {
    return blob.count();
  }

  @Override
  public long pieceBytes() {
    return (long) blob.count() * BlobStore.CHUNK_BYTES;
  }

  @Override
  public int cellsInMemory() {
    return blob.hasCopy() ? 1 : 3;
  }

  @Override
  public CompletionStage<Step> read(int step) {
    return blob.chunk(step)
        .thenApply(
            chunk ->
                new Step(
                    Collections.nCopies(copies, chunk).toArray(byte[][]::new),
                    chunk.length,
                    () -> check.add(chunk)));
  }

  @Override
  public Optional<ShardSums> verify() {
    check.finish();
    return Optional.empty();
  }
}
