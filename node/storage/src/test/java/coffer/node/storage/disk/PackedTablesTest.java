package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.storage.BlobId;
import coffer.node.storage.journal.OpenMode;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** Tests that damage at the beginning of a table does not affect the table before it. */
final class PackedTablesTest {
  private static final long DAMAGED = PackedTables.COMPACTED_FROM + 1;
  private static final int BYTES = 100_000;

  private final PackedTables.Chunk chunk =
      new PackedTables.Chunk(
          BlobId.create(
              BlobId.laneFor(OptionalLong.of(BYTES)), Clock.systemUTC(), new SecureRandom()),
          0);

  @TempDir Path folder;
  private ChunkDatabase db;

  @BeforeEach
  void damageTheSecondOfTwoTables() throws Exception {
    ChunkStore.open(folder, Clock.systemUTC()).close();
    db = ChunkDatabase.open(folder, 1, OpenMode.WRITE);
    write(DAMAGED);
    write(1);
    damage(DAMAGED);
  }

  private void damage(long number) throws Exception {
    var table =
        db.filesOf(db.gathered)
            .filter(file -> ChunkLayout.tableOf(file.smallestKey()) == number)
            .findFirst()
            .orElseThrow();
    try (var file =
        FileChannel.open(Path.of(table.path(), table.fileName()), StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.wrap(new byte[] {1, 2, 3}), 10);
    }
    assertThrows(RocksDBException.class, () -> chunksOf(number));
  }

  @AfterEach
  void close() {
    db.close();
  }

  private void write(long table) throws Exception {
    var pace = new CompactionThrottle(() -> true, System::nanoTime, CompactionThrottle.Rest.THREAD);
    PackedTables.write(db, folder, table, List.of(chunk), pace, (_, into) -> into.limit(BYTES));
  }

  private List<PackedTables.Chunk> chunksOf(long table) throws RocksDBException {
    var chunks = new ArrayList<PackedTables.Chunk>();
    PackedTables.visit(db, table, chunks::add);
    return chunks;
  }

  @Test
  void nextJournalFileBecomesATable() throws Exception {
    write(2);
    damage(PackedTables.COMPACTED_FROM);
    write(3);
    PackedTables.drop(db, 2);
    db.close();
    db = ChunkDatabase.open(folder, 1, OpenMode.WRITE);
    assertEquals(List.of(chunk), chunksOf(3));
    assertEquals(
        Set.of(1L, 3L, PackedTables.COMPACTED_FROM, DAMAGED), PackedTables.sizes(db).keySet());
    assertEquals(3, PackedTables.highestNumber(db));
    assertEquals(DAMAGED + 1, PackedTables.nextCompacted(db));
  }

  @Test
  void soundTableIsReadAndDropped() throws Exception {
    assertEquals(List.of(chunk), chunksOf(1));
    PackedTables.drop(db, 1);
    assertEquals(Set.of(DAMAGED), PackedTables.sizes(db).keySet());
  }
}
