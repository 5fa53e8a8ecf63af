package coffer.node.index.database;

import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogPosition;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.PositionCodec;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.Folders;
import coffer.node.runtime.rocksdb.ManifestFile;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.BinaryOperator;
import java.util.function.LongConsumer;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * The rows of a group that no node has open, for changes of their stored form that no log records.
 * Each change is durable when it returns, and can be repeated after a crash. Blocks.
 */
public final class StoppedRows implements AutoCloseable {
  private static final long CACHE_BYTES = 8 << 20;
  private static final int PAGE_ROWS = 100_000;

  private final RowCache cache = new RowCache(CACHE_BYTES);
  private final WriteOptions write = new WriteOptions().setDisableWAL(true);
  private final Path directory;
  private final RowDatabase database;

  /**
   * @throws DamagedLogException here and from all methods, when the database is damaged
   */
  public StoppedRows(Path directory) throws IOException {
    this.directory = directory;
    try {
      FolderSwap.finish(directory);
      database = RowDatabase.open(directory, cache.blocks);
    } catch (IOException | RocksDBException e) {
      write.close();
      cache.close();
      throw failed(e);
    }
  }

  /**
   * The position of a closed database, without changing its tables or manifest.
   *
   * @throws DamagedLogException when it cannot be read
   */
  public static LogPosition position(Path directory) throws IOException {
    FolderSwap.finish(directory);
    if (!RowDatabase.exists(directory)) {
      return LogPosition.NONE;
    }
    try {
      ManifestFile.verify(directory, 0);
      try (var rows = new SavedRows(directory)) {
        return PositionCodec.decode(rows.get(RowKeys.meta()).map(RowBinding::unchecked));
      }
    } catch (IOException | RocksDBException | CorruptRowException e) {
      throw failed(directory, e instanceof IOException && e.getCause() != null ? e.getCause() : e);
    }
  }

  /**
   * Call before a database is opened for writing. RocksDB takes a manifest that has lost its end
   * for one that a crash has torn, and deletes the tables that it no longer names. That is harmless
   * only if the log still has their entries.
   *
   * @param purged the index of the last entry that the log has dropped
   */
  public static void requireEntries(Path directory, long purged) throws IOException {
    if (purged > 0 && position(directory).index() < purged) {
      throw new DamagedLogException(
          "the index in %s ends before entry %d, and the log begins after that"
              .formatted(directory, purged));
    }
  }

  /** Reads all tables and blob files, and compares them with their checksums. */
  public void verify() throws IOException {
    try {
      database.verify();
    } catch (RocksDBException e) {
      throw failed(e);
    }
  }

  /**
   * Encrypts each row that is authentic under one key under another. Other rows stay as they are,
   * so that a forged one does not become authentic.
   *
   * @param progress receives the number of rows seen so far, now and then and at the end
   */
  public void rebind(RowBinding from, RowBinding to, LongConsumer progress) throws IOException {
    new VitalRowFile(directory).delete();
    long seen = 0;
    var next = new byte[0];
    try (var reading = new ReadOptions().setFillCache(false)) {
      boolean more;
      do {
        // A cursor for each page, since one keeps the tables that compactions have replaced.
        try (var cursor = database.rocks.newIterator(reading)) {
          cursor.seek(next);
          for (long end = seen + PAGE_ROWS; seen < end && cursor.isValid(); cursor.next()) {
            rebind(cursor.key(), cursor.value(), from, to);
            seen++;
          }
          cursor.status();
          more = cursor.isValid();
          next = more ? cursor.key() : next;
        }
        progress.accept(seen);
      } while (more);
      database.flush();
    } catch (RocksDBException e) {
      throw failed(e);
    }
  }

  private void rebind(byte[] key, byte[] stored, RowBinding from, RowBinding to)
      throws RocksDBException {
    if (!RowBinding.isBound(stored)) {
      return;
    }
    byte[] value;
    try {
      value = from.open(key, stored);
    } catch (CorruptRowException reboundOrForged) {
      return;
    }
    database.rocks.put(write, key, to.bind(key, value));
  }

  /**
   * Changes the rows of a kind, and leaves no earlier form of them in tables or blob files.
   *
   * @param change gets a row's key and value, and returns its value
   */
  public void replace(byte kind, RowBinding binding, BinaryOperator<byte[]> change)
      throws IOException {
    new VitalRowFile(directory).delete();
    var prefix = RowKeys.kind(kind);
    try {
      try (var cursor = database.rocks.newIterator()) {
        for (cursor.seek(prefix); cursor.isValid() && cursor.key()[0] == kind; cursor.next()) {
          var key = cursor.key();
          var value = RowGuard.of(binding, true).reading().value(key, cursor.value());
          var changed = change.apply(key, value);
          if (!Arrays.equals(value, changed)) {
            database.rocks.put(write, key, binding.bind(key, changed));
          }
        }
        cursor.status();
      }
      database.compact(prefix, RowKeys.prefixEnd(prefix));
      RowInstallation.dropLeftovers(directory);
      Folders.delete(FolderSwap.transfers(directory));
      database.eraseEarlierValues(kind);
    } catch (RocksDBException | CorruptRowException e) {
      throw failed(e);
    }
  }

  private IOException failed(Exception cause) {
    return failed(directory, cause);
  }

  private static IOException failed(Path directory, Throwable cause) {
    if (RowDamage.in(cause)) {
      throw new DamagedLogException(
          "the index in " + directory + " is damaged: " + Reason.of(cause));
    }
    return new IOException("cannot use the index in " + directory + ": " + Reason.of(cause), cause);
  }

  @Override
  public void close() {
    database.close();
    write.close();
    cache.close();
  }
}
