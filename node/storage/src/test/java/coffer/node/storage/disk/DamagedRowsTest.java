package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.FlushOptions;

/** The test of a compaction that finds damage, after which RocksDB rejects all writes. */
final class DamagedRowsTest {
  private static final int ROWS = 1000;

  @TempDir private Path folder;

  @Test
  void writesResumeWithinSeconds() throws Exception {
    try (var store = ChunkStore.open(folder, Clock.systemUTC())) {
      flushRows(store);
      flushRows(store);
      damageOldestTable(store);
      assertThrows(ChunkStoreException.class, () -> compact(store));
      assertThrows(ChunkStoreException.class, () -> put(store));
      store.maintain();
      put(store);
    }
  }

  private static BlobId put(ChunkStore store) {
    var id = store.newBlobId(OptionalLong.of(1));
    return store.use(
        db -> {
          db.rocks.put(
              db.rows, db.unsynced, id.bytes(), new PackedRow(false, 1, new long[1]).bytes());
          return id;
        });
  }

  private static void flushRows(ChunkStore store) {
    for (int row = 0; row < ROWS; row++) {
      put(store);
    }
    store.use(
        db -> {
          try (var wait = new FlushOptions().setWaitForFlush(true)) {
            db.rocks.flush(wait, db.rows);
          }
          return db;
        });
  }

  private void damageOldestTable(ChunkStore store) throws Exception {
    var name =
        store.use(
            db ->
                db.filesOf(db.rows)
                    .map(file -> file.fileName().substring(1))
                    .sorted()
                    .findFirst()
                    .orElseThrow());
    try (var file =
        FileChannel.open(folder.resolve("db").resolve(name), StandardOpenOption.WRITE)) {
      assertEquals(3, file.write(ByteBuffer.wrap(new byte[] {1, 2, 3}), 2000));
    }
  }

  private static void compact(ChunkStore store) {
    store.use(
        db -> {
          try (var all = new CompactRangeOptions()) {
            all.setBottommostLevelCompaction(BottommostLevelCompaction.kForce);
            db.rocks.compactRange(db.rows, null, null, all);
          }
          return db;
        });
  }
}
