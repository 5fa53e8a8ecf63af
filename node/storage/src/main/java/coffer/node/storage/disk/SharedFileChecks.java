package coffer.node.storage.disk;

import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import java.util.Collection;
import org.rocksdb.RocksDBException;

/**
 * The last checks before a journal file or a table is deleted. Such a file holds thousands of
 * packed blobs, and on a node with one drive their only copies.
 */
record SharedFileChecks(Violations violations) {

  /**
   * Fails if a blob would still be read from a journal file, now or after a power cut.
   *
   * @throws ChunkStoreException {@link Kind#BUSY}, because the drive has no fault
   */
  void beforeRetiring(ChunkDatabase db, PackedBlobs packed, long file) {
    var name = "journal file " + file;
    var left = packed.chunksIn(file).keySet().stream().findAny();
    left.ifPresent(chunk -> report(name, chunk));
    if (left.isPresent() || !areMovesDurable(db, packed, name)) {
      throw new ChunkStoreException(Kind.BUSY, name + " is still needed");
    }
  }

  /**
   * Returns whether no row points to a table any more, nor would after a power cut.
   *
   * @param chunks those that were alive in it before its compaction
   */
  boolean mayDrop(
      ChunkDatabase db, PackedBlobs packed, long table, Collection<PackedTables.Chunk> chunks)
      throws RocksDBException {
    for (var chunk : chunks) {
      var row = PackedRows.find(db, chunk.blob());
      if (row != null && row.file(chunk.number()) == table) {
        report("table " + table, chunk);
        return false;
      }
    }
    return areMovesDurable(db, packed, "table " + table);
  }

  private boolean areMovesDurable(ChunkDatabase db, PackedBlobs packed, String file) {
    if (db.hasSynced(packed.lastMove())) {
      return true;
    }
    var _ =
        violations.report(
            Invariant.SHARED_FILE_IS_REPLACED,
            file + " would be deleted before the new rows of its blobs are flushed");
    return false;
  }

  private void report(String file, PackedTables.Chunk chunk) {
    var _ =
        violations.report(
            Invariant.SHARED_FILE_IS_REPLACED,
            "%s would be deleted with chunk %d of blob %s"
                .formatted(file, chunk.number(), chunk.blob().hex()));
  }
}
