package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.journal.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A packed blob that is being written. Its chunks are durable once the journal is synced past the
 * last one; blobs that end at the same time share that sync (group commit).
 */
final class PackedBlob implements OpenBlob {
  private final ChunkStore store;

  private final JournaledBlob blob;
  private final CheckedBlob check;

  /** The journal's record of each chunk so far, even if that has been moved to a table since. */
  private final List<Place> records = new ArrayList<>();

  /** The bytes at the end of the last record that are not part of the piece. */
  private int trailerBytes;

  /** The journal of its first chunk. */
  private @Nullable PackedBlobs journal;

  PackedBlob(ChunkStore store, BlobId id, int chunks, CheckedBlob check) {
    this.check = check;
    this.store = store;

    this.blob = new JournaledBlob(id, chunks);
  }

  @Override
  public BlobId id() {
    return blob.id();
  }

  @Override
  public void append(byte[] bytes, int length) {
    if (records.size() == blob.chunks()) {
      throw new IllegalStateException("more chunks than announced");
    }
    store.requireRoom(length);

    records.add(store.write(db -> journal().append(db, blob, records.size(), bytes, length)));
  }

  /** Appends the only chunk of a shard, whose sums follow its cell. */
  void appendShard(byte[] cellAndSums, int cellBytes) {
    trailerBytes = cellAndSums.length - cellBytes;
    append(cellAndSums, cellAndSums.length);
  }

  @Override
  public boolean finishIfFree() {
    requireAll();
    boolean finished = store.write(db -> journal().finishIfFree(blob, records.getLast()));
    if (finished) {
      checkFlushed();
    }
    return finished;
  }

  @Override
  public void finish() {
    requireAll();
    store.write(
        db -> {
          journal().finish(blob, records.getLast());
          return blob;
        });
    checkFlushed();
  }

  private void checkFlushed() {
    check.flushed(Objects.requireNonNull(journal).flushedBytes(records) - trailerBytes);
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
    if (records.size() != blob.chunks()) {
      throw new IllegalStateException(
          "blob finished after " + records.size() + " of " + blob.chunks() + " chunks");
    }
  }

  @Override
  public void abandon() {
    // Until the first chunk is in the journal, the store has an earlier replica, if any, which is
    // not this writer's to delete.
    if (blob.isBegun()) {
      check.deleteAbandoned();
    }
  }
}
