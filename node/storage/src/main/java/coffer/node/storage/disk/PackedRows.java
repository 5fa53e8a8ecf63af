package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.catalogue.CatalogueChange;
import coffer.node.storage.catalogue.Entry;
import coffer.node.storage.catalogue.TableUsage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The rows of packed blobs. Each changes in one unsynced write with its entry in the catalogue and
 * the usage of its tables, which counts exactly the rows that have an entry. Changes need the lock
 * of {@link PackedBlobs}.
 */
final class PackedRows {
  private PackedRows() {}

  static @Nullable PackedRow find(ChunkDatabase db, BlobId blob) throws RocksDBException {
    var row = db.rocks.get(db.rows, blob.bytes());
    return row == null ? null : PackedRow.of(row);
  }

  static @Nullable PackedRow findUnlessDamaged(ChunkDatabase db, BlobId blob)
      throws RocksDBException {
    try {
      return find(db, blob);
    } catch (RocksDBException failed) {
      requireDamage(failed);
      return null;
    }
  }

  /** The entry that the blob's row has, or gets when the catalogue is built. */
  static @Nullable Entry entry(ChunkDatabase db, BlobId blob) throws RocksDBException {
    try {
      var row = find(db, blob);
      return row == null ? null : row.entry(blob);
    } catch (RocksDBException failed) {
      requireDamage(failed);
      return db.catalogue().find(blob);
    }
  }

  /** The entries of the next rows, by id. */
  static List<Entry> page(ChunkDatabase db, Optional<BlobId> after, int limit)
      throws RocksDBException {
    var found = new ArrayList<Entry>();
    var from =
        after.map(id -> Arrays.copyOf(id.bytes(), id.bytes().length + 1)).orElse(new byte[0]);
    try (var rows = db.rocks.newIterator(db.rows)) {
      for (rows.seek(from); found.size() < limit && rows.isValid(); rows.next()) {
        found.add(PackedRow.of(rows.value()).entry(BlobId.of(rows.key())));
      }
      rows.status();
    }
    return found;
  }

  /** Writes rows; {@code alongside} is as in {@link CatalogueChange#write(Runnable)}. */
  static void put(ChunkDatabase db, Map<BlobId, PackedRow> rows, Runnable alongside)
      throws RocksDBException {
    try (var batch = new WriteBatch()) {
      var change = db.catalogue().change(batch);
      for (var row : rows.entrySet()) {
        var blob = row.getKey();
        batch.put(db.rows, blob.bytes(), row.getValue().bytes());
        change.replace(blob, release(db, change, blob), row.getValue().entry(blob));
        use(change, row.getValue(), 1);
      }
      change.write(alongside);
    }
  }

  /** Returns the weight of the chunks that the row referred to. */
  static long delete(ChunkDatabase db, BlobId blob) throws RocksDBException {
    var row = find(db, blob);
    if (row == null) {
      return 0;
    }
    try (var batch = new WriteBatch()) {
      var change = db.catalogue().change(batch);
      batch.delete(db.rows, blob.bytes());
      change.replace(blob, release(db, change, blob, row), null);
      change.write();
    }
    return Math.max(row.bytesThere(), TableUsage.weight(0));
  }

  /** Gives an entry to each of these blobs that has a row and none yet. */
  static void enter(ChunkDatabase db, List<BlobId> blobs) throws RocksDBException {
    try (var batch = new WriteBatch()) {
      var change = db.catalogue().change(batch);
      for (var blob : blobs) {
        var row = find(db, blob);
        if (row != null && db.catalogue().find(blob) == null) {
          change.replace(blob, null, row.entry(blob));
          use(change, row, 1);
        }
      }
      change.write();
    }
  }

  /**
   * Takes the present row out of the usage of its tables, and returns its entry. New blobs have no
   * row, which their ids' order makes cheap to see.
   */
  private static @Nullable Entry release(ChunkDatabase db, CatalogueChange change, BlobId blob)
      throws RocksDBException {
    PackedRow row;
    try {
      row = find(db, blob);
    } catch (RocksDBException failed) {
      // A repair must be able to overwrite a damaged row.
      requireDamage(failed);
      return db.catalogue().find(blob);
    }
    return row == null ? null : release(db, change, blob, row);
  }

  private static @Nullable Entry release(
      ChunkDatabase db, CatalogueChange change, BlobId blob, PackedRow row)
      throws RocksDBException {
    var entry = db.catalogue().find(blob);
    if (entry != null) {
      use(change, row, -1);
    }
    return entry;
  }

  private static void use(CatalogueChange change, PackedRow row, long times) {
    for (int chunk = 0; chunk < row.chunks(); chunk++) {
      if (row.file(chunk) != 0) {
        change.use(row.file(chunk), times * TableUsage.weight(row.bytesOf(chunk)));
      }
    }
  }

  private static void requireDamage(RocksDBException failed) throws RocksDBException {
    if (!ChunkStoreException.isDamage(failed)) {
      throw failed;
    }
  }
}
