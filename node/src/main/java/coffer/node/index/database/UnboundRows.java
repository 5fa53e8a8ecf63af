package coffer.node.index.database;

import coffer.node.index.row.ForgedRowException;
import coffer.node.index.row.ListEntry;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.RowReader;
import coffer.node.index.row.RowWriter;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The migration of rows without authentication codes, written by older releases: adds codes in key
 * order, a few at a time, and records its progress in a row of its own, in the same atomic write.
 * Needs exclusive write access.
 */
final class UnboundRows {
  /**
   * Key of the progress row. Its value: version, flag whether all rows are done, key of the last
   * one done.
   */
  private static final byte[] PROGRESS = {RowKeys.META, 2};

  private static final int VERSION = 1;
  private static final int ROWS = 512;
  private static final long BYTES = 256 << 10;

  private UnboundRows() {}

  /** Whether the migration is complete, according to an authentic progress row. */
  static boolean allBound(RocksDB rocks, RowGuard guard) throws RocksDBException {
    var progress = progress(rocks, guard);
    return progress.flag();
  }

  private static RowReader progress(RocksDB rocks, RowGuard guard) throws RocksDBException {
    var stored = rocks.get(PROGRESS);
    try {
      if (stored != null && RowBinding.isBound(stored)) {
        return new RowReader(guard.reading().value(PROGRESS, stored), VERSION);
      }
    } catch (ForgedRowException changed) {
      // Start over, which only costs time.
    }
    return new RowReader(progress(false, RowKeys.kind(RowKeys.BUCKET)), VERSION);
  }

  private static byte[] progress(boolean all, byte[] last) {
    return new RowWriter(VERSION, last.length + 8).flag(all).bytes(last).toBytes();
  }

  /**
   * Adds codes to the next rows.
   *
   * @return false when none is left
   */
  static boolean bindNext(RocksDB rocks, WriteOptions write, RowGuard guard)
      throws RocksDBException {
    var progress = progress(rocks, guard);
    if (progress.flag()) {
      return false;
    }
    var last = progress.bytes();
    try (var reading = new ReadOptions().setFillCache(false);
        var cursor = rocks.newIterator(reading);
        var batch = new WriteBatch()) {
      cursor.seek(last);
      long seen = 0;
      for (int left = ROWS; left > 0 && seen < BYTES && cursor.isValid(); left--) {
        last = cursor.key();
        seen += last.length + bind(cursor, last, batch, guard);
        cursor.next();
      }
      boolean all = !cursor.isValid();
      cursor.status();
      if (all) {
        bindFirst(cursor, batch, guard);
      }
      batch.put(PROGRESS, guard.toDisk(PROGRESS, progress(all, last)));
      rocks.write(write, batch);
      return !all;
    }
  }

  /** The position and the counts precede all other rows, and are rewritten with each change. */
  private static void bindFirst(RocksIterator cursor, WriteBatch batch, RowGuard guard)
      throws RocksDBException {
    for (cursor.seekToFirst(); cursor.isValid(); ) {
      var key = cursor.key();
      if (key[0] != RowKeys.META) {
        return;
      }
      if (RowKeys.startsWith(key, ListEntry.prefix())) {
        // The list is too long for one batch, and has been written with its codes.
        cursor.seek(RowKeys.prefixEnd(ListEntry.prefix()));
      } else {
        bind(cursor, key, batch, guard);
        cursor.next();
      }
    }
  }

  private static int bind(RocksIterator cursor, byte[] key, WriteBatch batch, RowGuard guard)
      throws RocksDBException {
    var stored = cursor.value();
    if (!RowBinding.isBound(stored)) {
      batch.put(key, guard.toDisk(key, stored));
    }
    return stored.length;
  }
}
