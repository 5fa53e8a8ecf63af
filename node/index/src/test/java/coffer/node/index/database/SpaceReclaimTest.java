package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

final class SpaceReclaimTest {
  private static final int ROWS = 600;
  private static final int ROW_BYTES = 15 << 10;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void deletedRowsLeaveTheDisk(int deleteEvery) throws RocksDBException {
    RocksDB.loadLibrary();
    try (var cache = new LRUCache(1 << 20);
        var database = RowDatabase.open(folder, cache);
        var unlogged = new WriteOptions().setDisableWAL(true)) {
      for (int row = 0; row < ROWS; row++) {
        database.rocks.put(unlogged, key(row), new byte[ROW_BYTES]);
      }
      database.compact(null, null);
      var reclaim = new SpaceReclaim(database, () -> 64 << 20);
      assertFalse(reclaim.run());
      for (int row = 0; row < ROWS; row += deleteEvery) {
        database.rocks.delete(unlogged, key(row));
      }
      assertFalse(new SpaceReclaim(database, () -> 0).run(), "without room for a compaction");
      assertTrue(reclaim.run());
      long stored = database.tableFiles().stream().mapToLong(file -> file.toFile().length()).sum();
      assertEquals((ROWS - ROWS / deleteEvery) * ROW_BYTES, (double) stored, 100_000);
      assertFalse(reclaim.run());
    }
  }

  private static byte[] key(int row) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(row).array();
  }
}
