package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A packed blob that is being written. Its chunks are durable once the journal is synced past the
 * last one; blobs that end at the same time share that sync (group commit).
 */
final class PackedBlob implements OpenBlob {
  private final ChunkStore store;

  private final JournaledBlob blob;
  private int appended;

  /** The journal of its first chunk. */
  private @Nullable PackedBlobs journal;

  PackedBlob(ChunkStore store, BlobId id, int chunks) {
    this.store = store;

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

    store.write(
        db -> {
          journal().append(db, blob, appended, bytes, length);
          return blob;
        });
    appended++;
  }

  @Override
  public boolean finishIfFree() {
    requireAll();
    return store.write(db -> journal().finishIfFree(blob));
  }

  @Override
  public void finish() {
    requireAll();
    store.write(
        db -> {
          journal().finish(blob);
          return blob;
        });
  }

  /** What was appended before a recovery may never have reached the disk. */
  private PackedBlobs journal() {
    if (journal == null) {
      journal = store.packed();
    } else if (!journal.equals(store.packed())) {
      throw new ChunkStoreException(Kind.CLOSED, "the drive had a fault during this write");
    }
    return journal;
  }

  private void requireAll() {
    if (appended != blob.chunks()) {
      throw new IllegalStateException(
          "blob finished after " + appended + " of " + blob.chunks() + " chunks");
    }
  }

  @Override
  public void abandon() {
    // Until the first chunk is in the journal, the store has an earlier replica, if any, which is
    // not this writer's to delete.
    if (blob.isBegun()) {
      store.delete(List.of(blob.id()));
    }
  }
}
