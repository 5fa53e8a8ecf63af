package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.LoggedEntries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;

final class VitalRowsTest {
  @TempDir Path folder;

  @Test
  void copyIsNotDeletedUnderAWriterWhenASecondReplicaJoins() throws Exception {
    RocksDB.loadLibrary();
    try (var cache = new LRUCache(1 << 20);
        var database = new SharedDatabase(folder, cache)) {
      var writes = new RowWrites(database, new RowHealth());
      var rows = new VitalRows(folder, RowGuard.none(), writes, () -> 1);
      var onlyReplica = new AtomicBoolean(true);
      rows.start(LoggedEntries.NONE, onlyReplica::get);
      onlyReplica.set(false);
      var file = new VitalRowFile(folder).path();
      var flush = new Thread(rows::flush);

      boolean keptDuringTheTurn =
          writes.alone(
              _ -> {
                flush.start();
                while (flush.isAlive() && flush.getState() != Thread.State.BLOCKED) {
                  LockSupport.parkNanos(100_000);
                }
                return Files.exists(file);
              });
      flush.join();

      assertTrue(keptDuringTheTurn);
      assertFalse(Files.exists(file));
    }
  }
}
