package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.partition.HeldBlob;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.catalogue.Shelf;
import coffer.node.storage.file.BlobFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that change behind the catalogue's back, by a hand or by a crash. */
final class CatalogueAuditTest {
  /** By this clock every folder has been quiet for long enough to trust its stamp. */
  private static final Clock LATER = Clock.offset(Clock.systemUTC(), Duration.ofMinutes(1));

  @TempDir Path folder;

  private final CataloguedBlobs blobs = new CataloguedBlobs();
  private final List<String> heard = new CopyOnWriteArrayList<>();

  @Test
  void onlyChangedFoldersAreListed() {
    try (var store = open(LATER)) {
      writeAt(store, 0, 5);
      writeAt(store, 1, 3);
      assertEquals(8, store.catalogue().auditCounting());
      assertEquals(0, store.catalogue().auditCounting());
      writeAt(store, 1, 1);
      assertEquals(4, store.catalogue().auditCounting());
    }
    try (var store = ChunkStore.open(folder, LATER)) {
      var rows = store.use(ChunkDatabase::catalogue);
      assertEquals(0, new CatalogueAudit(store, rows, LATER).run(), "after a start");
    }
    assertEquals(List.of(), heard);
  }

  @Test
  void folderThatMayChangeWithinItsTickIsListedAgain() {
    try (var store = open(Clock.fixed(Instant.now(), ZoneOffset.UTC))) {
      writeAt(store, 0, 2);
      assertEquals(2, store.catalogue().auditCounting());
      assertEquals(2, store.catalogue().auditCounting());
    }
  }

  @Test
  void auditFindsFilesThatVanishAppearOrShrink() throws IOException {
    try (var store = open(LATER)) {
      var blob = writeAt(store, 0, 4);
      store.catalogue().audit();
      var aside = Files.move(file(blob), folder.resolve("aside"));
      var entry = blobs.expected.remove(blob.hex());
      assertThrows(AssertionError.class, () -> blobs.assertIn(store));
      assertAudited(store, blob);

      Files.move(aside, file(blob));
      blobs.expected.put(blob.hex(), entry);
      assertAudited(store, blob);

      Files.write(file(blob), new byte[50]);
      blobs.expected.put(blob.hex(), new HeldBlob(blob.hex(), 0, 0));
      assertAudited(store, blob);
    }
  }

  @Test
  void readersCorrectEntries() throws IOException {
    try (var store = open(LATER)) {
      var asked = writeAt(store, 0, 1);
      var read = writeAt(store, 0, 1);
      for (var blob : List.of(asked, read)) {
        Files.delete(file(blob));
      }
      assertEquals(0, store.held(asked));
      assertThrows(ChunkStoreException.class, () -> store.read(read, 0));
      blobs.expected.clear();
      blobs.assertIn(store);
      assertEquals(List.of(asked.hex(), read.hex()), heard);
    }
  }

  @Test
  void firstAnswerKnowsOfFolderThatWasAwayOrIsBack() throws IOException {
    try (var store = open(LATER)) {
      writeAt(store, 0, 3);
      store.catalogue().audit();
    }
    Files.move(folder.resolve("blobs"), folder.resolve("away"));
    try (var store = ChunkStore.open(folder, LATER)) {
      new CataloguedBlobs().assertIn(store);
    }
    Files.move(folder.resolve("away"), folder.resolve("blobs"));
    try (var store = ChunkStore.open(folder, LATER)) {
      blobs.assertIn(store);
    }
  }

  /** A power cut takes the unsynced end of the database's log, and leaves the files. */
  @Test
  void lostEntriesAreMadeUpFor() throws IOException {
    try (var store = open(LATER)) {
      var deleted = writeAt(store, 0, 3);
      store.catalogue().audit();
      StoreFolders.copy(folder.resolve("db"), folder.resolve("db.before"));
      blobs.delete(store, List.of(deleted));
      writeAt(store, 0, 1);
      writeAt(store, 7, 1);
    }
    Files.move(folder.resolve("db"), folder.resolve("db.after"));
    Files.move(folder.resolve("db.before"), folder.resolve("db"));
    // Closing has synced the log, which a power cut does not.
    Files.delete(folder.resolve("watermark"));
    try (var store = ChunkStore.open(folder, LATER)) {
      blobs.assertIn(store);
    }
  }

  /** A power cut may also keep an entry's change, and give the folder its old stamp back. */
  @Test
  void changeOfEntryVoidsStamp() throws IOException {
    try (var store = open(LATER)) {
      var blob = writeAt(store, 0, 2);
      store.catalogue().audit();
      var stamp = store.files().stamp(0).orElseThrow();
      store.delete(List.of(blob));
      var shelf = Shelf.of(blob);
      boolean audited = store.use(db -> db.catalogue().isAudited(shelf, stamp));
      assertFalse(audited);
    }
  }

  @Test
  void tablesThatChangedJustBeforeCrashAreFound() {
    try (var store = open(LATER)) {
      var deleted = blobs.write(store, Lane.LARGE, 10);
      blobs.write(store, Lane.LARGE, 20);
      store.use(
          db -> {
            BlobTables.delete(db, deleted);
            return db;
          });
      blobs.expected.remove(deleted.hex());
    }
    try (var store = ChunkStore.open(folder, LATER)) {
      blobs.assertIn(store);
    }
  }

  private void assertAudited(ChunkStore store, BlobId corrected) {
    store.catalogue().audit();
    blobs.assertIn(store);
    assertEquals(List.of(corrected.hex()), heard);
    heard.clear();
  }

  /** Opens the store, and waits for the audit of its start. */
  private ChunkStore open(Clock clock) {
    var store = ChunkStore.open(folder, clock);
    store.catalogue().digests();
    store.catalogue().onCorrection(heard::add);
    return store;
  }

  /** Writes files into the folder of that number, and returns the last. */
  private BlobId writeAt(ChunkStore store, long number, int count) {
    var time = Clock.fixed(Instant.ofEpochMilli(number << 20), ZoneOffset.UTC);
    var blob = BlobId.create(Lane.FILE, time, new SecureRandom());
    blobs.replace(store, blob, 100);
    return count == 1 ? blob : writeAt(store, number, count - 1);
  }

  private Path file(BlobId blob) {
    return folder.resolve("blobs/%02x/%s.blob".formatted(BlobFiles.folderOf(blob), blob));
  }
}
