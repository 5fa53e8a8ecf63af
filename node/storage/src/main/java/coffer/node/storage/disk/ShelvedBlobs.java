package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import coffer.node.storage.catalogue.Entry;
import coffer.node.storage.file.BlobFiles;
import coffer.stage.Reason;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entries of blobs with a file or tables of their own. These cannot change in one write with
 * the blob, so the blob comes first, and its entry is then set to what the disk has; {@link
 * CatalogueAudit} makes up for a crash in between. Safe for use by several threads.
 */
final class ShelvedBlobs {
  private static final Logger LOG = LoggerFactory.getLogger(ShelvedBlobs.class);
  private static final int LOCKS = 256;

  /** A change of a blob on the disk. */
  interface Change {
    void make() throws IOException, RocksDBException;
  }

  private final BlobFiles files;
  private final List<Object> locks = Stream.generate(Object::new).limit(LOCKS).toList();
  private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
  private final AtomicLong missed = new AtomicLong();

  ShelvedBlobs(BlobFiles files) {
    this.files = files;
  }

  /** Changes a blob, also while its entry cannot be written: a full disk must allow deletions. */
  void change(ChunkDatabase db, BlobId blob, Change change) throws IOException, RocksDBException {
    synchronized (lock(blob)) {
      try {
        change.make();
      } finally {
        try {
          update(db, blob);
        } catch (IOException | RocksDBException failed) {
          miss(blob, failed);
        }
      }
    }
  }

  /** Sets the entry to what the disk has, and tells the listeners if that is news. */
  void correct(ChunkDatabase db, BlobId blob) throws IOException, RocksDBException {
    boolean corrected;
    synchronized (lock(blob)) {
      corrected = update(db, blob);
    }
    if (corrected && db.catalogue().isComplete()) {
      listeners.forEach(listener -> listener.accept(blob.hex()));
    }
  }

  /**
   * Corrects the entry if a reader has seen something else. Never fails.
   *
   * @param chunks as {@link ChunkStore#held}
   */
  void seen(ChunkDatabase db, BlobId blob, int chunks) {
    try {
      var entry = db.catalogue().find(blob);
      if (chunks == 0 ? entry != null : entry == null || entry.chunks() != chunks) {
        correct(db, blob);
      }
    } catch (IOException | RocksDBException failed) {
      miss(blob, failed);
    }
  }

  private void miss(BlobId blob, Exception failed) {
    missed.incrementAndGet();
    LOG.debug("the entry of blob {} is left to the next audit: {}", blob, Reason.of(failed));
  }

  /** How often an entry could not be written; only an audit that began later makes up for it. */
  long missed() {
    return missed.get();
  }

  void onCorrection(Consumer<String> listener) {
    listeners.add(listener);
  }

  private boolean update(ChunkDatabase db, BlobId blob) throws IOException, RocksDBException {
    var stored = db.catalogue().find(blob);
    var found = blob.lane() == Lane.FILE ? ofFile(blob) : BlobTables.entry(db, blob, stored);
    if (Objects.equals(stored, found)) {
      return false;
    }
    try (var batch = new WriteBatch()) {
      var change = db.catalogue().change(batch);
      change.replace(blob, stored, found);
      change.write();
    }
    return true;
  }

  /** What the file of a blob says; null if there is none. */
  @Nullable Entry ofFile(BlobId blob) throws IOException {
    var length = files.storedBytes(blob);
    return length.isEmpty()
        ? null
        : new Entry(blob, ChunkLayout.chunksFor(length.getAsLong()), length.getAsLong());
  }

  private Object lock(BlobId blob) {
    return locks.get(Entry.partitionOf(blob) % LOCKS);
  }
}
