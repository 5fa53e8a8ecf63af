package coffer.node.index.database;

import coffer.node.index.conversion.ConversionProgress;
import coffer.node.index.conversion.ConversionProgress.Stage;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.RowReader;
import coffer.node.index.row.RowWriter;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The conversion of the rows that earlier releases wrote in the clear: encrypts them in key order,
 * a few at a time, and records its progress in a row of its own, in the same atomic write. That row
 * travels with the tables to mirrors and other replicas. Without it, the conversion begins again.
 * Any thread may read the progress; all else needs exclusive write access.
 */
final class RowConversion {
  private static final byte[] KEY = {RowKeys.META, 2};
  private static final int VERSION = 1;
  private static final int ROWS = 512;
  private static final long BYTES = 256 << 10;

  private final RowGuard guard;
  private final WriteOptions write;
  private volatile ConversionProgress progress = new ConversionProgress(Stage.DONE, 0, 0);

  /** The key at which the encryption goes on. */
  private byte[] next = {};

  RowConversion(RowGuard guard, WriteOptions write) {
    this.guard = guard;
    this.write = write;
  }

  /** A new instance after each change, and after each replacement of the rows. */
  ConversionProgress progress() {
    return progress;
  }

  /** Reads the progress of a database that was just opened. */
  void load(RocksDB rocks) throws RocksDBException {
    if (!guard.encrypts()) {
      return;
    }
    var stored = rocks.get(KEY);
    if (stored != null && RowBinding.isEncrypted(stored)) {
      try {
        decode(guard.reading().value(KEY, stored));
        if (progress.stage() != Stage.ENCRYPTING) {
          guard.refuseUnbound();
        }
        return;
      } catch (CorruptRowException changed) {
        // Start over, which only costs time.
      }
    }
    if (stored == null && rocks.getLatestSequenceNumber() == 0) {
      set(rocks, Stage.DONE);
    } else {
      next = new byte[0];
      progress =
          new ConversionProgress(
              Stage.ENCRYPTING, 0, rocks.getLongProperty("rocksdb.estimate-num-keys"));
    }
  }

  private void decode(byte[] value) {
    var reader = new RowReader(value, VERSION);
    var read =
        new ConversionProgress(
            stage(reader.flag(), reader.flag()), reader.long64(), reader.long64());
    next = reader.bytes();
    reader.end();
    progress = read;
  }

  private static Stage stage(boolean encrypted, boolean erased) {
    return erased ? Stage.DONE : encrypted ? Stage.ERASING : Stage.ENCRYPTING;
  }

  /** Records a stage that follows the encryption. */
  void set(RocksDB rocks, Stage stage) throws RocksDBException {
    try (var batch = new WriteBatch()) {
      commit(
          rocks,
          batch,
          new ConversionProgress(stage, progress.seen(), progress.estimated()),
          new byte[0]);
    }
  }

  private void commit(RocksDB rocks, WriteBatch batch, ConversionProgress reached, byte[] from)
      throws RocksDBException {
    if (guard.encrypts()) {
      var value = new RowWriter(VERSION, from.length + 32);
      value.flag(reached.stage() != Stage.ENCRYPTING).flag(reached.stage() == Stage.DONE);
      value.long64(reached.seen()).long64(reached.estimated()).bytes(from);
      batch.put(KEY, guard.toDisk(KEY, value.toBytes()));
      rocks.write(write, batch);
      next = from;
      progress = reached;
    }
  }

  /**
   * Encrypts the next rows.
   *
   * @return false when none is left
   */
  boolean encryptNext(RocksDB rocks) throws RocksDBException {
    if (progress.stage() != Stage.ENCRYPTING) {
      return false;
    }
    try (var reading = new ReadOptions().setFillCache(false);
        var cursor = rocks.newIterator(reading);
        var batch = new WriteBatch()) {
      int rows = 0;
      long bytes = 0;
      for (cursor.seek(next); rows < ROWS && bytes < BYTES && cursor.isValid(); cursor.next()) {
        var key = cursor.key();
        var stored = cursor.value();
        encrypt(key, stored, batch);
        bytes += key.length + stored.length;
        rows++;
      }
      cursor.status();
      boolean more = cursor.isValid();
      var stage = more ? Stage.ENCRYPTING : Stage.ERASING;
      var reached = new ConversionProgress(stage, progress.seen() + rows, progress.estimated());
      commit(rocks, batch, reached, more ? cursor.key() : new byte[0]);
      return more;
    }
  }

  private void encrypt(byte[] key, byte[] stored, WriteBatch batch) throws RocksDBException {
    try {
      if (!RowBinding.isCurrent(key, stored)) {
        batch.put(key, guard.toDisk(key, guard.reading().value(key, stored)));
      }
    } catch (CorruptRowException forged) {
      // The guard has reported it. Encrypted, it would pass for authentic.
    }
  }
}
