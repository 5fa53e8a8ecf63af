package coffer.node.storage.disk;

import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ReadTarget;
import coffer.node.storage.ShardSums;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The blobs of a standalone node that does not serve S3. The store is opened by the first backup or
 * restore that has blobs, which blocks; other nodes without S3 never need it.
 */
public final class DeferredDisk implements LocalBlobs, AutoCloseable {
  private final Supplier<Disk> opening;
  private @Nullable Disk opened;
  private boolean closed;

  public DeferredDisk(Supplier<Disk> opening) {
    this.opening = opening;
  }

  private synchronized Disk disk() {
    if (closed) {
      throw new IllegalStateException("the node is shutting down");
    }
    var disk = opened;
    if (disk == null) {
      disk = opening.get();
      opened = disk;
    }
    return disk;
  }

  @Override
  public BlobWriter begin(String blobId, OptionalLong storedBytes) {
    return disk().begin(blobId, storedBytes);
  }

  @Override
  public BlobWriter receive(String blobId, OptionalLong storedBytes) {
    return disk().receive(blobId, storedBytes);
  }

  @Override
  public BlobWriter replace(String blobId, OptionalLong storedBytes) {
    return disk().replace(blobId, storedBytes);
  }

  @Override
  public String newBlobId(OptionalLong storedBytes, boolean files) {
    return disk().newBlobId(storedBytes, files);
  }

  @Override
  public CompletionStage<byte[]> read(String blobId, int chunk) {
    return disk().read(blobId, chunk);
  }

  @Override
  public CompletionStage<byte[]> read(String blobId, int chunk, ReadTarget into) {
    return disk().read(blobId, chunk, into);
  }

  @Override
  public boolean readCached(String blobId, long from, byte[] into, int length) {
    return disk().readCached(blobId, from, into, length);
  }

  @Override
  public CompletionStage<byte[]> readVerified(String blobId, int chunk) {
    return disk().readVerified(blobId, chunk);
  }

  @Override
  public CompletionStage<int[]> held(List<String> blobIds) {
    return disk().held(blobIds);
  }

  @Override
  public CompletionStage<Void> delete(List<String> blobIds) {
    return disk().delete(blobIds);
  }

  @Override
  public CompletionStage<Void> deleteAll(List<String> blobIds) {
    return disk().deleteAll(blobIds);
  }

  @Override
  public CompletionStage<List<HeldBlob>> pieces(List<String> blobIds) {
    return disk().pieces(blobIds);
  }

  @Override
  public CompletionStage<ShardSums> sums(String shardId) {
    return disk().sums(shardId);
  }

  @Override
  public Catalogue catalogue() {
    return disk().catalogue();
  }

  @Override
  public boolean mayBeNew(String blobId) {
    return disk().mayBeNew(blobId);
  }

  @Override
  public boolean isOpen(String blobId) {
    return disk().isOpen(blobId);
  }

  @Override
  public void requireRoom(long bytes) {
    disk().requireRoom(bytes);
  }

  @Override
  public boolean isRoomScarce() {
    return disk().isRoomScarce();
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (opened != null) {
      opened.close();
    }
  }
}
