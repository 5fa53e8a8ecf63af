package coffer.node.storage.disk;

import coffer.node.runtime.Count;
import coffer.node.storage.BlobId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the rows of packed blobs in a new database that has their tables already. It copies the
 * old rows if it can. Otherwise it reads all packed tables, whose keys name their blobs. That
 * brings back deleted blobs that no compaction has removed yet, and the quarantine deletes them
 * again.
 */
final class RowSalvage {
  private static final Logger LOG = LoggerFactory.getLogger(RowSalvage.class);

  private final ChunkDatabase target;
  private final Set<Long> tables;
  private final Set<Long> rewritten;
  private final SetAsideFiles setAside;
  private final Runnable checkCancelled;

  /**
   * @param rewritten the numbers of the tables that may have lost chunks
   */
  RowSalvage(
      ChunkDatabase target, Set<Long> rewritten, SetAsideFiles setAside, Runnable checkCancelled) {
    this.target = target;
    this.tables = PackedTables.sizes(target).keySet();
    this.rewritten = rewritten;
    this.setAside = setAside;
    this.checkCancelled = checkCancelled;
  }

  /**
   * @param old the damaged database, if each row that can be read in it is up to date
   */
  void restore(Optional<ChunkDatabase> old) throws IOException, RocksDBException {
    if (old.isEmpty() || !copyAll(old.get())) {
      LOG.warn("reading {} of small blobs to restore their rows", Count.of(tables.size(), "table"));
      for (var table : target.filesOf(target.gathered).toList()) {
        checkCancelled.run();
        restoreRowsOf(Path.of(table.path(), table.fileName()), old);
      }
    }
    try (var flush = new FlushOptions()) {
      target.rocks.flush(flush, target.rows);
    }
  }

  /** Returns false if damage has ended the copying. */
  private boolean copyAll(ChunkDatabase old) throws RocksDBException {
    try (var rows = old.rocks.newIterator(old.rows)) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        checkCancelled.run();
        copy(BlobId.of(rows.key()), PackedRow.of(rows.value()));
      }
      rows.status();
      return true;
    } catch (RocksDBException failed) {
      ChunkTable.requireDamage(failed);
      return false;
    }
  }

  /** Copies a row without its lost chunks, so that the repair sees what is missing. */
  private void copy(BlobId blob, PackedRow row) throws RocksDBException {
    var files = row.files().clone();
    for (int chunk = 0; chunk < files.length; chunk++) {
      if (!hasChunk(files[chunk], blob, chunk)) {
        files[chunk] = 0;
      }
    }
    put(blob, row.lastBytes(), files);
  }

  private boolean hasChunk(long table, BlobId blob, int chunk) throws RocksDBException {
    return rewritten.contains(table)
        ? PackedTables.read(target, table, blob, chunk, ChunkReading.VERIFIED) != null
        : tables.contains(table);
  }

  private void restoreRowsOf(Path table, Optional<ChunkDatabase> old)
      throws IOException, RocksDBException {
    ChunkTable.Visitor restore =
        (key, value) -> {
          var chunk = ChunkLayout.packedChunk(key);
          if (old.isEmpty() || !copyIfReadable(old.get(), chunk.blob())) {
            derive(chunk, ChunkLayout.tableOf(key), value.length);
          }
        };
    try {
      ChunkTable.visit(table, restore);
    } catch (RocksDBException failed) {
      ChunkTable.requireDamage(failed);
      setAside.add(table);
      ChunkTable.visitRemains(table, restore);
    }
  }

  /** Returns whether the old database still knows the blob's row, or knows that it was deleted. */
  private boolean copyIfReadable(ChunkDatabase old, BlobId blob) throws RocksDBException {
    try {
      var row = PackedRows.find(old, blob);
      if (row != null) {
        copy(blob, row);
      }
      return true;
    } catch (RocksDBException failed) {
      ChunkTable.requireDamage(failed);
      return false;
    }
  }

  /** Adds a chunk to its blob's row. The highest chunk that is found counts as the last. */
  private void derive(PackedTables.Chunk chunk, long table, int bytes) throws RocksDBException {
    var row =
        Objects.requireNonNullElse(
            PackedRows.find(target, chunk.blob()), new PackedRow(false, 0, new long[0]));
    var files = Arrays.copyOf(row.files(), Math.max(row.chunks(), chunk.number() + 1));
    files[chunk.number()] = table;
    put(chunk.blob(), chunk.number() + 1 == files.length ? bytes : row.lastBytes(), files);
  }

  private void put(BlobId blob, int lastBytes, long[] files) throws RocksDBException {
    long present = Arrays.stream(files).filter(table -> table != 0).count();
    if (present > 0) {
      var row = new PackedRow(present == files.length, lastBytes, files);
      target.rocks.put(target.rows, target.unlogged, blob.bytes(), row.bytes());
    }
  }
}
