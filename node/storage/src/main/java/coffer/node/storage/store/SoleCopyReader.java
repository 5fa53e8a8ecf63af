package coffer.node.storage.store;

import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.ReadTarget;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.StoredRange;
import coffer.node.storage.disk.LocalBlobs;
import coffer.stage.RequestScope;
import coffer.stage.Timeline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The reader of a blob on a single node with one drive, where there is no other piece to try. */
final class SoleCopyReader implements BlobReader {
  private final LocalBlobs local;
  private final String blobId;
  private final long storedBytes;
  private final @Nullable RequestScope timed = Timeline.scope();

  SoleCopyReader(LocalBlobs local, String blobId, long storedBytes) {
    this.local = local;
    this.blobId = blobId;
    this.storedBytes = storedBytes;
  }

  @Override
  public CompletionStage<Reading> read(int chunk, StoredRange wanted) {
    int length =
        Math.clamp(storedBytes - (long) chunk * BlobStore.CHUNK_BYTES, 0, BlobStore.CHUNK_BYTES);
    var into = new ReadTarget(length, () -> CiphertextBuffers.ofHeap().take(length));
    return StorageFailures.translateRead(
            Timeline.within(timed, () -> local.read(blobId, chunk, into)))
        .thenApply(OnlyReading::new);
  }

  @Override
  public CompletionStage<byte[]> readRange(StoredRange range) {
    return Timeline.within(timed, () -> local.readRange(blobId, range));
  }

  @Override
  public int readCached(long from, byte[] into, int length) {
    return local.readCached(blobId, from, into, length) ? length : 0;
  }

  private record OnlyReading(byte[] bytes) implements BlobReader.Reading {
    @Override
    public void proved() {}

    @Override
    public CompletionStage<BlobReader.Reading> another() {
      return CompletableFuture.failedStage(StorageFailures.lost());
    }
  }
}
