package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.record.PagedObject;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

final class DeletedExtentsTest {
  private static final String BUCKET = "b".repeat(32);
  private static final int MANY = PagedObject.UNPAGED_MAX + 1;

  @TempDir Path folder;
  private long now;
  private RocksDB rocks;
  private DeletedExtents deleted;

  @BeforeEach
  void open() throws RocksDBException {
    rocks = RocksDB.open(folder.toString());
    deleted = new DeletedExtents(rocks, () -> now);
  }

  @AfterEach
  void close() throws RocksDBException {
    deleted.dropAll();
    assertEquals(0, snapshots());
    rocks.close();
  }

  private long snapshots() throws RocksDBException {
    return rocks.getLongProperty("rocksdb.num-snapshots");
  }

  private static byte[] extent(int group, int number) {
    return RowKeys.extent(BUCKET, "%032x".formatted(group), number);
  }

  private void delete(int group, int extents) {
    var changes = new RowChanges();
    IntStream.rangeClosed(1, extents).forEach(number -> changes.delete(extent(group, number)));
    deleted.keepBefore(changes);
  }

  private boolean isKept(int group) {
    return deleted.read(RowKeys.extentsOf(extent(group, 1)), _ -> true).isPresent();
  }

  private void pass(Duration time) {
    now += time.toNanos();
    deleted.dropExpired();
  }

  @Test
  void onlyPagedObjectsAreKept() throws RocksDBException {
    delete(1, MANY - 1);
    delete(2, MANY);

    assertFalse(isKept(1));
    assertTrue(isKept(2));
    assertEquals(1, snapshots());
  }

  @Test
  void readsKeepASnapshotForADayAtMost() throws RocksDBException {
    delete(1, MANY);
    delete(2, MANY);
    var step = DeletedExtents.IDLE_MAX.dividedBy(2);

    for (long left = DeletedExtents.AGE_MAX.dividedBy(step); left > 0; left--) {
      assertTrue(isKept(1));
      assertEquals(now < DeletedExtents.IDLE_MAX.toNanos() ? 2 : 1, snapshots());
      pass(step);
    }

    assertFalse(isKept(1));
  }

  @Test
  void furtherDeletionsDisplaceWhatNobodyReads() throws RocksDBException {
    delete(0, MANY);
    assertTrue(isKept(0));

    for (int group = 1; group <= 2 * DeletedExtents.SNAPSHOTS_MAX; group++) {
      delete(group, MANY);
    }

    assertTrue(isKept(0));
    assertEquals(DeletedExtents.SNAPSHOTS_MAX, snapshots());
  }

  @Test
  void snapshotOutlastsAReadInProgress() throws RocksDBException {
    delete(1, MANY);

    var during =
        deleted.read(
            RowKeys.extentsOf(extent(1, 1)),
            _ -> {
              deleted.dropAll();
              return assertDoesNotThrow(this::snapshots);
            });

    assertEquals(Optional.of(1L), during);
  }
}
