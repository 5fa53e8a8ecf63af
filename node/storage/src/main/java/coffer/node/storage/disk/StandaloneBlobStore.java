package coffer.node.storage.disk;

import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.ReadTarget;
import coffer.node.storage.Spool;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.StoredRange;
import coffer.node.storage.TimedWriter;
import coffer.stage.RequestScope;
import coffer.stage.Timeline;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The blob store of a node without peers and without a layout: its own disk. */
public final class StandaloneBlobStore implements BlobStore {
  private final LocalBlobs local;

  public StandaloneBlobStore(LocalBlobs local) {
    this.local = local;
  }

  @Override
  public BlobWriter begin(Scope scope, OptionalLong storedBytes) {
    var blob = local.begin(local.newBlobId(storedBytes), storedBytes);
    return new Writer(TimedWriter.of(Timeline.scope(), blob));
  }

  @Override
  public BlobWriter restore(Scope scope, String blobId, long storedBytes) {
    return new Writer(local.receive(blobId, OptionalLong.of(storedBytes)));
  }

  @Override
  public Spool spool() {
    return local.spool();
  }

  @Override
  public void requireRoom(long bytes) {
    try {
      local.requireRoom(bytes);
    } catch (ChunkStoreException full) {
      throw StorageFailures.refused(full);
    }
  }

  @Override
  public BlobReader open(Scope scope, String blobId, long storedBytes) {
    return new Reader(blobId, storedBytes);
  }

  @Override
  public CompletionStage<Void> delete(Scope scope, List<String> blobIds) {
    return StorageFailures.translate(local.deleteAll(blobIds));
  }

  private record Writer(BlobWriter blob) implements BlobWriter {
    @Override
    public String blobId() {
      return blob.blobId();
    }

    @Override
    public CompletionStage<Void> append(byte[] bytes, int length) {
      return StorageFailures.translate(blob.append(bytes, length));
    }

    @Override
    public CompletionStage<Void> finish() {
      return StorageFailures.translate(blob.finish());
    }

    @Override
    public void abandon() {
      blob.abandon();
    }
  }

  private final class Reader implements BlobReader {
    private final String blobId;
    private final long storedBytes;
    private final @Nullable RequestScope timed = Timeline.scope();

    private Reader(String blobId, long storedBytes) {
      this.storedBytes = storedBytes;
      this.blobId = blobId;
    }

    @Override
    public CompletionStage<Reading> read(int chunk, StoredRange wanted) {
      int length = Math.clamp(storedBytes - (long) chunk * CHUNK_BYTES, 0, CHUNK_BYTES);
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
