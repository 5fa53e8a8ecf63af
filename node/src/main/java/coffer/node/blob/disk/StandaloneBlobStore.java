package coffer.node.blob.disk;

import coffer.node.blob.BlobReader;
import coffer.node.blob.BlobStore;
import coffer.node.blob.BlobWriter;
import coffer.node.blob.ChunkStoreException;
import coffer.node.blob.ReadTarget;
import coffer.node.blob.StorageFailures;
import coffer.node.placement.Scope;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** The blob store of a standalone node: its own disk. */
public final class StandaloneBlobStore implements BlobStore {
  private final LocalBlobs local;

  public StandaloneBlobStore(LocalBlobs local) {
    this.local = local;
  }

  @Override
  public BlobWriter begin(Scope scope, OptionalLong storedBytes) {
    return new Writer(local.begin(local.newBlobId(storedBytes, true), storedBytes));
  }

  @Override
  public BlobWriter restore(Scope scope, String blobId, long storedBytes) {
    return new Writer(local.begin(blobId, OptionalLong.of(storedBytes)));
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
  public BlobReader open(Scope scope, String blobId) {
    return new Reader(blobId);
  }

  @Override
  public CompletionStage<Void> delete(Scope scope, List<String> blobIds) {
    return StorageFailures.translate(local.delete(blobIds));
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

    private Reader(String blobId) {
      this.blobId = blobId;
    }

    @Override
    public int copies() {
      return 1;
    }

    @Override
    public CompletionStage<byte[]> read(int chunk, int copy, ReadTarget into) {
      return StorageFailures.translateRead(local.read(blobId, chunk, into));
    }

    @Override
    public boolean readCached(long from, byte[] into, int length) {
      return local.readCached(blobId, from, into, length);
    }

    @Override
    public void damaged(int copy) {}

    @Override
    public void proved(int copy) {}
  }
}
