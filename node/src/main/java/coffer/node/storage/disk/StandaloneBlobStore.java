package coffer.node.storage.disk;

import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ReadTarget;
import coffer.node.storage.StorageFailures;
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
