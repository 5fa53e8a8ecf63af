package coffer.node.storage.disk;

import coffer.node.runtime.mark.Watermark;
import coffer.node.runtime.rocksdb.RowFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.RocksDBException;

/**
 * Syncs the write-ahead log of a {@link ChunkDatabase}, and records how far it has come, so that
 * the next start notices a loss. Safe for use by several threads.
 */
final class LogSync implements AutoCloseable {
  /** The name of RocksDB's {@link Watermark} in the store's folder. */
  static final String WATERMARK = "watermark";

  private final ChunkDatabase db;
  private final Watermark watermark;
  private final LogLengths lengths;
  private long listedVersion = -1;

  /**
   * @throws RocksDBException as damage, if the database ends before its watermark
   */
  LogSync(Path store, ChunkDatabase db, LogLengths.Check check)
      throws IOException, RocksDBException {
    this.db = db;
    watermark = Watermark.open(store.resolve(WATERMARK));
    try {
      if (db.rocks.getLatestSequenceNumber() < watermark.sequence()) {
        throw RowFiles.damage("the database ends before its watermark");
      }
      lengths = new LogLengths(store.resolve(ChunkDatabase.FOLDER), check);
    } catch (IOException | RocksDBException failed) {
      watermark.close();
      throw failed;
    }
  }

  /** Records the logs of a database that has just opened. These are durable already. */
  synchronized void opened() throws IOException, RocksDBException {
    measure();
    lengths.save();
  }

  /** Makes all writes so far durable. */
  synchronized void sync() throws IOException, RocksDBException {
    long written = db.rocks.getLatestSequenceNumber();
    measure();
    db.rocks.syncWal();
    watermark.advance(written);
    lengths.save();
  }

  /** Whether all writes up to this sequence number are durable. */
  boolean hasSynced(long sequence) {
    return watermark.sequence() >= sequence;
  }

  boolean hasUnsyncedWrites() {
    return db.rocks.getLatestSequenceNumber() > watermark.sequence();
  }

  /** The folder can have a file for each 64 MiB of the drive, so it is listed only when needed. */
  private void measure() throws IOException, RocksDBException {
    // RocksDB begins a new log only with a new memtable, which changes this number.
    var property = "rocksdb.current-super-version-number";
    long version =
        db.rocks.getLongProperty(db.rows, property)
            + db.rocks.getLongProperty(db.catalogueFamily(), property);
    if (version != listedVersion) {
      lengths.findLogs(db.firstNeededLog());
      listedVersion = version;
    }
    lengths.measure();
  }

  @Override
  public void close() throws IOException {
    try (watermark) {
      lengths.close();
    }
  }
}
