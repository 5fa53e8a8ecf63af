package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.DiskAccess;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import coffer.node.storage.journal.Journal;
import coffer.node.storage.journal.OpenMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.RocksDBException;

/** Tests in which the checks of a start, a salvage and the files that are set aside must fail. */
final class RecoveryChecksTest {
  @TempDir Path folder;

  private final Violations violations = new Violations();

  private ChunkStore open() {
    return ChunkStore.openAmong(
        1, folder.resolve("store"), Clock.systemUTC(), DiskAccess.DIRECT, violations);
  }

  /** Writes a blob, and moves it to a table if it is packed. */
  private static BlobId inTable(ChunkStore store, Lane lane) {
    StoreFolders.await(() -> store.catalogue().complete());
    var blob = new CataloguedBlobs().write(store, lane, 9000);
    assertTrue(store.eraseDeleted());
    return blob;
  }

  private ChunkDatabase emptyDatabase() throws IOException, RocksDBException {
    return ChunkDatabase.create(folder.resolve("store/db.partial"), 1);
  }

  private SalvageCheck check(ChunkDatabase target) {
    return new SalvageCheck(
        target, new SetAsideFiles(folder.resolve("store"), () -> 0), violations, () -> {});
  }

  @ParameterizedTest
  @EnumSource(names = {"PACKED", "LARGE"})
  void salvageThatLeavesATableOutIsRefused(Lane lane) throws IOException, RocksDBException {
    try (var store = open();
        var target = emptyDatabase()) {
      inTable(store, lane);
      assertThrows(
          ChunkStoreException.class, () -> check(target).requireTables(folder.resolve("store/db")));
      assertEquals(List.of(Invariant.SALVAGE_KEEPS_TABLES), violations.invariants());
    }
  }

  @Test
  void salvageThatLeavesRowsOutIsRefused() throws IOException, RocksDBException {
    try (var store = open();
        var target = emptyDatabase()) {
      var blob = inTable(store, Lane.PACKED);
      var old = store.use(db -> db);
      var copy = Files.copy(PackedTables.filesOf(old, 1).getFirst(), folder.resolve("copy.sst"));
      target.ingest(target.gathered, List.of(copy));
      check(target).requireTables(folder.resolve("store/db"));
      assertThrows(ChunkStoreException.class, () -> check(target).requireRows(Optional.of(old)));
      assertThrows(ChunkStoreException.class, () -> check(target).requireRows(Optional.empty()));
      assertEquals(List.of(Invariant.SALVAGE_KEEPS_TABLES), violations.invariants());

      store.delete(List.of(blob));
      check(target).requireRows(Optional.of(old));
    }
  }

  @Test
  void fileWhoseBlobTheStoreStillLacksStays() throws IOException {
    try (var store = open()) {
      var blob = inTable(store, Lane.PACKED);
      var table = store.use(db -> PackedTables.filesOf(db, 1)).getFirst();
      var file = Files.copy(table, folder.resolve("1.sst"));
      var check = new SetAsideCheck(() -> 0);
      assertTrue(check.isRestored(file, store));

      store.delete(List.of(blob));
      assertFalse(check.isRestored(file, store));
      assertEquals(List.of(), violations.invariants(), "a deletion may have come in between");
      assertFalse(check.isRestored(file, store));
      assertEquals(List.of(Invariant.SET_ASIDE_FILE_IS_SPENT), violations.invariants());
    }
  }

  @Test
  void noFileExpiresInAStoreThatHasJustOpened() throws IOException {
    try (var store = open()) {
      var file = Files.write(folder.resolve("1.sst"), new byte[100]);
      var nanos = new AtomicLong();
      var files = new SetAsideFiles(folder, nanos::get);
      // No real monotonic clock does this. It dates the damage back, as a bug might.
      nanos.set(-SetAsideFiles.RETENTION.toNanos());
      assertFalse(files.restoreFrom(file, store));
      nanos.set(0);
      assertFalse(files.restoreFrom(file, store));
      assertEquals(List.of(Invariant.SET_ASIDE_FILE_IS_SPENT), violations.invariants());
    }
  }

  @Test
  void journalWithARecordThatTheReplayMissesOpensOnlyForReading() throws IOException {
    BlobId earlier;
    try (var store = open()) {
      earlier = new CataloguedBlobs().write(store, Lane.FILE, 9000);
    }
    // The replay stops at an intact record that is longer than any that it expects.
    var body = new byte[ChunkLayout.CHUNK_BYTES + 1];
    var limits = new Journal.Limits(1 << 24, body.length, 10);
    var journals = folder.resolve("store/journal");
    try (var journal =
        Journal.open(
            journals, DiskAccess.DIRECT, limits, OpenMode.WRITE, 0, (_, _) -> {}, () -> {})) {
      journal.append(new byte[1], body, body.length, _ -> {});
    }
    var file = StoreFolders.journalFiles(journals).getLast();
    var before = Files.copy(file, folder.resolve("before"));
    try (var store = open()) {
      store.maintain();
      assertFalse(store.isWritable());
      assertEquals(1, store.held(earlier));
    }
    assertEquals(List.of(Invariant.LEFTOVER_IS_UNFINISHED), violations.invariants());
    assertEquals(-1, Files.mismatch(file, before));
  }
}
