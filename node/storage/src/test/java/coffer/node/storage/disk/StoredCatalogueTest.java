package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.partition.Catalogue.Totals;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.catalogue.BuildStage;
import coffer.node.storage.catalogue.TableUsage;
import coffer.node.storage.journal.OpenMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;

/** The catalogue through writes, deletions, kills, upgrades and damage. */
final class StoredCatalogueTest {
  private static final int CHUNK = ChunkLayout.CHUNK_BYTES;

  @TempDir Path folder;

  private final CataloguedBlobs blobs = new CataloguedBlobs();

  /**
   * Closing writes nothing, so it leaves what a kill does. A start moves the journal's last file.
   */
  @Test
  void followsRandomChangesThroughRestarts() {
    var random = new Random(7);
    var ids = new ArrayList<BlobId>();
    for (int life = 0; life < 6; life++) {
      try (var store = open()) {
        blobs.assertIn(store);
        ids.addAll(blobs.writeTiny(store, 300));
        for (int step = 0; step < 30; step++) {
          int length = random.nextInt(10) == 0 ? CHUNK + 7 : 1 + random.nextInt(1000);
          var some =
              ids.get(ids.size() - 1 - random.nextInt(random.nextBoolean() ? 5 : ids.size()));
          switch (random.nextInt(4)) {
            case 0 -> blobs.delete(store, List.of(some));
            case 1 -> blobs.replace(store, some, length);
            default -> ids.add(blobs.write(store, Lane.values()[random.nextInt(3)], length));
          }
        }
        blobs.assertIn(store);
        assertUsageAgrees(store);
      }
    }
  }

  @Test
  void totalsCountEachBlobOnceWhileItMovesToATable() {
    int count = 20 * PackedBlobs.STEP;
    try (var store = open()) {
      blobs.writeTiny(store, count);
    }
    try (var store = open()) {
      long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
      do {
        assertEquals(new Totals(count, count), store.catalogue().totals());
        assertTrue(System.nanoTime() - deadline < 0, "the journal was not moved");
      } while (!store.packed().fullFiles().isEmpty());
    }
  }

  @Test
  void unfinishedBlobIsIncomplete() {
    try (var store = open()) {
      var length = OptionalLong.of(CHUNK + 1);
      var open = store.begin(FirstReleaseIds.forLength(length), length, false);
      open.append(new byte[CHUNK], CHUNK);
      blobs.expected.put(open.id().hex(), new HeldBlob(open.id().hex(), 0, 0));
      blobs.assertIn(store);
      open.abandon();
      new CataloguedBlobs().assertIn(store);
    }
  }

  @Test
  void journalHoldsLimitedNumberOfTinyBlobsAndTheirSpaceIsFreed() {
    try (var store = open()) {
      // Two files, since the deletion of one weighs too little to start a compaction.
      var tiny = blobs.writeTiny(store, 2 * PackedBlobs.LIMITS.fileRecords() + 10);
      awaitMoved(store);
      assertEquals(10, store.packed().journaled.all().size());
      blobs.assertIn(store);
      blobs.delete(store, tiny);
      store.maintain();
      StoreFolders.await(() -> store.use(db -> db.catalogue().tables(0, 1).isEmpty()));
      assertEquals(0, store.use(PackedTables::sizes).size());
      blobs.assertIn(store);
    }
  }

  @Test
  void compactionKeepsBlobsAfterCrashBeforeItsTableWasWritten() throws Exception {
    var packed = fill();
    try (var db = ChunkDatabase.open(folder, 1, OpenMode.WRITE)) {
      for (var blob : packed.subList(1, packed.size())) {
        PackedRows.delete(db, blob);
      }
      db.catalogue().written(PackedTables.nextCompacted(db), 0);
    }
    try (var store = open()) {
      StoreFolders.await(
          () ->
              store.use(db -> db.catalogue().tables(0, 9)).stream()
                  .allMatch(table -> table.live() == table.written()));
      assertEquals(1, store.readVerified(packed.getFirst(), 0).length);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"2\n", "3\n"})
  void storeOfEarlierReleaseGetsNewCatalogue(String format) throws IOException {
    var first = fill().getFirst();
    try (var store = open()) {
      // What a release would do that knows nothing of the catalogue.
      store.use(
          db -> {
            db.rocks.delete(db.rows, first.bytes());
            return db;
          });
      blobs.expected.remove(first.hex());
    }
    Files.writeString(folder.resolve("format"), format);

    var read = new ArrayList<String>();
    BlobContents.visit(folder, (id, contents) -> read.add(id));
    assertEquals(List.copyOf(blobs.expected.keySet()), read.stream().sorted().toList());
    assertEquals(format, Files.readString(folder.resolve("format")), "after a mere reader");

    try (var store = open()) {
      assertEquals("4\n", Files.readString(folder.resolve("format")));
      blobs.write(store, Lane.FILE, 5);
      blobs.delete(store, List.of(BlobId.parse(read.get(500))));
      StoreFolders.await(store.catalogue()::complete);
      blobs.assertIn(store);
      assertUsageAgrees(store);
    }
  }

  @Test
  void buildGoesOnAtItsSavedPosition() throws Exception {
    var packed = fill().stream().sorted(BlobId.ORDER).toList();
    try (var db = ChunkDatabase.open(folder, 1, OpenMode.WRITE)) {
      db.discardCatalogue();
      // The first blob is left out, to show that no row before the position is read again.
      PackedRows.enter(db, packed.subList(1, 300));
      db.catalogue().reached(BuildStage.after(packed.get(299)));
    }
    blobs.expected.remove(packed.getFirst().hex());
    try (var store = open()) {
      store.catalogue().audit();
      assertEquals(blobs.expected.size(), store.catalogue().totals().blobs());
      assertEquals(Optional.empty(), store.catalogue().find(packed.getFirst().hex()));
    }
  }

  @Test
  void incompleteCatalogueGivesNoAnswer() {
    try (var store = open()) {
      var catalogue = store.catalogue();
      catalogue.digests();
      store.use(
          db -> {
            db.catalogue().reached(BuildStage.FIRST);
            return db;
          });
      assertFalse(catalogue.complete());
      assertThrows(ChunkStoreException.class, catalogue::digests);
      assertThrows(ChunkStoreException.class, () -> catalogue.page(0, Optional.empty(), 1));
      assertThrows(ChunkStoreException.class, () -> catalogue.inDiskOrder(Optional.empty(), 1));
    }
  }

  /**
   * In the sums, in the entries, and in the table's footer, without which RocksDB does not open.
   */
  @ParameterizedTest
  @ValueSource(doubles = {0.01, 0.8, 0.99999})
  void damagedCatalogueIsBuiltAgain(double where) throws IOException {
    fill();
    Path table;
    try (var store = open()) {
      table = flushedCatalogue(store);
    }
    flip(table, where);
    try (var store = open()) {
      store.maintain();
      try {
        for (var blobId : blobs.expected.keySet()) {
          assertTrue(store.catalogue().find(blobId).isPresent());
        }
      } catch (ChunkStoreException damagedOrBeingBuilt) {
        store.maintain();
      }
      store.catalogue().audit();
      blobs.assertIn(store);
      assertTrue(!Files.exists(table) || RowFiles.isIntact(table));
    }
  }

  @Test
  void catalogueThatStopsCompactionIsBuiltAgain() throws IOException {
    var packed = fill();
    try (var store = open()) {
      var table = flushedCatalogue(store);
      flip(table, 0.8);
      assertThrows(
          ChunkStoreException.class,
          () ->
              store.use(
                  db -> {
                    try (var all = new CompactRangeOptions()) {
                      all.setBottommostLevelCompaction(BottommostLevelCompaction.kForce);
                      db.rocks.compactRange(db.catalogueFamily(), null, null, all);
                    }
                    return db;
                  }));
      store.maintain();
      store.catalogue().audit();
      blobs.delete(store, packed.subList(0, 1));
      blobs.assertIn(store);
      assertTrue(!Files.exists(table) || RowFiles.isIntact(table));
    }
  }

  private Path flushedCatalogue(ChunkStore store) {
    store.catalogue().digests();
    CataloguedBlobs.flush(store, ChunkDatabase::catalogueFamily);
    var file = store.use(db -> db.filesOf(db.catalogueFamily()).findFirst().orElseThrow());
    return Path.of(folder.resolve("db").toString(), file.fileName());
  }

  private static void flip(Path file, double where) throws IOException {
    var bytes = Files.readAllBytes(file);
    bytes[(int) (where * bytes.length)] ^= 1;
    Files.write(file, bytes);
  }

  /**
   * Leaves a closed store with blobs of each lane, and returns the packed ones, which have rows.
   */
  private List<BlobId> fill() {
    List<BlobId> packed;
    try (var store = open()) {
      packed = blobs.writeTiny(store, 700);
      blobs.write(store, Lane.FILE, CHUNK + 1);
      blobs.write(store, Lane.LARGE, CHUNK + 2);
    }
    try (var store = open()) {
      awaitMoved(store);
    }
    return packed;
  }

  private static void assertUsageAgrees(ChunkStore store) {
    awaitMoved(store);
    store.use(
        db -> {
          long weight = 0;
          for (var entry : PackedRows.page(db, Optional.empty(), Integer.MAX_VALUE)) {
            long whole = (entry.chunks() - 1L) * CHUNK;
            weight += whole + TableUsage.weight((int) (entry.storedBytes() - whole));
          }
          var tables = db.catalogue().tables(0, Integer.MAX_VALUE);
          assertEquals(weight, tables.stream().mapToLong(TableUsage::live).sum());
          assertTrue(tables.stream().allMatch(table -> table.live() <= table.written()));
          return db;
        });
  }

  private static void awaitMoved(ChunkStore store) {
    StoreFolders.await(() -> store.packed().fullFiles().isEmpty());
  }

  private ChunkStore open() {
    return ChunkStore.open(folder, Clock.systemUTC());
  }
}
