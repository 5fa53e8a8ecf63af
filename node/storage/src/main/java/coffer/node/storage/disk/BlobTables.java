package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.catalogue.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The blobs with tables of their own; {@link LargeBlob} writes them. */
final class BlobTables {
  private BlobTables() {}

  static void delete(ChunkDatabase db, BlobId blob) throws RocksDBException {
    var first = ChunkLayout.chunkKey(blob, 0);
    var end = ChunkLayout.endKey(blob);
    db.rocks.deleteFilesInRanges(db.tables, List.of(first, end), false);
    // Whole files are gone now; any remaining key is in a file that was not ingested into the last
    // level.
    if (db.rocks.get(db.tables, db.verified, first) != null
        || db.rocks.get(db.tables, db.verified, ChunkLayout.markKey(blob)) != null) {
      db.rocks.deleteRange(db.tables, first, end);
    }
  }

  /** Number of the blob's chunks if it is complete here, else 0. */
  static int held(ChunkDatabase db, BlobId blob) throws RocksDBException {
    try {
      var mark = db.rocks.get(db.tables, ChunkLayout.markKey(blob));
      return mark == null ? 0 : ChunkLayout.wholeChunksOf(mark);
    } catch (RocksDBException failed) {
      ChunkTable.requireDamage(failed);
      return 0;
    }
  }

  /**
   * What the tables have of a blob; null if nothing.
   *
   * @param known its entry so far, which may save reading a chunk for its length
   */
  static @Nullable Entry entry(ChunkDatabase db, BlobId blob, @Nullable Entry known)
      throws RocksDBException {
    int chunks = 0;
    try {
      chunks = held(db, blob);
      if (chunks > 0 && known != null && known.chunks() == chunks) {
        return known;
      }
      int last = Math.max(0, chunks - 1);
      int lastBytes =
          db.rocks.get(db.tables, db.verified, ChunkLayout.chunkKey(blob, last), new byte[0]);
      if (chunks == 0) {
        return lastBytes == RocksDB.NOT_FOUND ? null : new Entry(blob, 0, 0);
      }
      return new Entry(
          blob, chunks, (long) last * ChunkLayout.CHUNK_BYTES + Math.max(0, lastBytes));
    } catch (RocksDBException failed) {
      if (!ChunkStoreException.isDamage(failed)) {
        throw failed;
      }
      return new Entry(blob, chunks, (long) chunks * ChunkLayout.CHUNK_BYTES);
    }
  }

  /**
   * The blobs with a table. RocksDB lists tables only all at once, and a scan would read a chunk of
   * each; but their number stops growing once all nodes know files.
   */
  static List<BlobId> all(ChunkDatabase db) {
    return db.filesOf(db.tables)
        .map(file -> ChunkLayout.blobOf(file.smallestKey()))
        .distinct()
        .toList();
  }
}
