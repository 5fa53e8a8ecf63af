package coffer.node.index.database;

import coffer.durable.DurableFile;
import coffer.node.index.log.LogPosition;
import coffer.node.index.row.PositionCodec;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** The installation of a {@link RowSnapshot}: it fills a new database, which the rows adopt. */
final class RowInstallation {
  /** The file in which earlier releases received a snapshot. */
  private static final String SPOOL = "snapshot.incoming";

  private static final long BATCH_BYTES = 1 << 20;
  private static final long CACHE_BYTES = 1 << 20;

  /** Key of the row by which earlier releases marked rows that they were replacing in place. */
  private static final byte[] MARKER = {RowKeys.META, 1};

  private final RowGuard guard;

  RowInstallation(RowGuard guard) {
    this.guard = guard;
  }

  /** Replaces all rows, or none; returns their position. */
  synchronized LogPosition install(InputStream snapshot, IndexRows rows) throws IOException {
    var staged = staged(rows.directory());
    Folders.delete(staged);
    try {
      var at = fill(staged, snapshot);
      rows.adopt(staged, at);
      return at;
    } finally {
      Folders.delete(staged);
    }
  }

  private static Path staged(Path directory) {
    return FolderSwap.transfers(directory).resolve("streamed");
  }

  /** Deletes what a crash has left of a snapshot on its way, or of a recovery. */
  static void dropLeftovers(Path directory) throws IOException {
    Folders.delete(staged(directory));
    Folders.delete(FolderSwap.salvage(directory));
    Folders.delete(directory.resolve(SPOOL));
  }

  private LogPosition fill(Path folder, InputStream snapshot) throws IOException {
    DurableFile.createFolders(folder);
    try (var cache = new RowCache(CACHE_BYTES);
        var database = RowDatabase.open(folder, cache.blocks);
        var write = new WriteOptions().setDisableWAL(true);
        var batch = new WriteBatch()) {
      new RowConversion(guard, write).load(database.rocks);
      var counters = new BucketCounters(guard, write);
      var position =
          RowSnapshot.read(
              snapshot,
              (key, value) -> {
                try {
                  counters.replaced(key, value);
                  batch.put(key, guard.toDisk(key, value));
                  if (batch.getDataSize() > BATCH_BYTES) {
                    database.rocks.write(write, batch);
                    batch.clear();
                  }
                } catch (RocksDBException e) {
                  throw new IOException("cannot write the index", e);
                }
              });
      batch.put(RowKeys.meta(), guard.toDisk(RowKeys.meta(), PositionCodec.encode(position)));
      counters.replaced(batch, position);
      database.rocks.write(write, batch);
      database.flush();
      return position;
    } catch (RocksDBException e) {
      throw new IOException("cannot write the index", e);
    }
  }

  /**
   * Removes a snapshot that an earlier release had partly installed when it crashed: without rows
   * and position, the leader sends another.
   */
  static void dropHalf(RocksDB rocks, WriteOptions write) throws RocksDBException {
    if (rocks.get(MARKER) == null) {
      return;
    }
    try (var flush = new FlushOptions().setWaitForFlush(true)) {
      rocks.deleteRange(write, RowKeys.kind(RowKeys.BUCKET), new byte[] {(byte) 0xff});
      rocks.delete(write, RowKeys.meta());
      rocks.flush(flush);
      rocks.delete(write, MARKER);
      rocks.flush(flush);
    }
  }
}
