package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import java.util.List;

/**
 * A packed blob that is being written. Its chunks are durable once the journal is synced past the
 * last one; blobs that end at the same time share that sync (group commit).
 */
final class PackedBlob implements OpenBlob {
  private final ChunkStore store;
  private final PackedBlobs blobs;
  private final JournaledBlob blob;
  private int appended;

  /** Until then the store has an earlier replica, if any, which is not this writer's to delete. */
  private boolean begun;

  PackedBlob(ChunkStore store, PackedBlobs blobs, BlobId id, int chunks) {
    this.store = store;
    this.blobs = blobs;
    this.blob = new JournaledBlob(id, chunks);
  }

  @Override
  public BlobId id() {
    return blob.id();
  }

  @Override
  public void append(byte[] bytes, int length) {
    if (appended == blob.chunks()) {
      throw new IllegalStateException("more chunks than announced");
    }
    store.requireRoom(length);
    begun = true;
    store.use(
        db -> {
          blobs.append(db, blob, appended, bytes, length);
          return blob;
        });
    appended++;
  }

  @Override
  public boolean finishIfFree() {
    requireAll();
    return store.use(db -> blobs.finishIfFree(blob));
  }

  @Override
  public void finish() {
    requireAll();
    store.use(
        db -> {
          blobs.finish(blob);
          return blob;
        });
  }

  private void requireAll() {
    if (appended != blob.chunks()) {
      throw new IllegalStateException(
          "blob finished after " + appended + " of " + blob.chunks() + " chunks");
    }
  }

  @Override
  public void abandon() {
    store.use(
        db -> {
          if (begun) {
            blobs.delete(db, List.of(blob.id()));
          }
          return blob;
        });
  }
}
