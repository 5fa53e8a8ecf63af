package coffer.node.storage.disk;

import static coffer.node.storage.disk.StoreFolders.await;
import static coffer.node.storage.disk.StoreFolders.copy;
import static coffer.node.storage.disk.StoreFolders.journalFiles;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.DiskAccess;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the move of packed blobs from a full journal file to a table. */
final class PackedBlobsTest {
  private static final int CHUNK = ChunkLayout.CHUNK_BYTES;
  private static final Clock CLOCK = Clock.systemUTC();

  /** More data than a journal file can hold. */
  private static final int MORE_THAN_A_FILE = 70;

  @TempDir Path folder;

  private final Violations violations = new Violations();
  private final SharedFileChecks checks = new SharedFileChecks(violations);

  @Test
  void movedBlobsAreReadableAfterReopen() throws Exception {
    Map<BlobId, Integer> written;
    try (var store = open()) {
      written = write(store, MORE_THAN_A_FILE, 1);
      awaitMoved(store);
      assertRead(store, written, 1);
    }
    try (var store = open()) {
      assertRead(store, written, 1);
    }
  }

  @Test
  void filesFromWhichBlobsAreReadMayNotBeDeleted() throws Exception {
    try (var store = open()) {
      var written = write(store, 1, 1);
      var chunks = written.keySet().stream().map(id -> new PackedTables.Chunk(id, 0)).toList();
      var place = store.packed().journaled.get(chunks.getFirst().blob()).place(0);
      var ofJournal = new SharedFileChecks(new Violations());
      assertThrows(
          ChunkStoreException.class,
          () ->
              store.use(
                  db -> {
                    ofJournal.beforeRetiring(db, store.packed(), place.file());
                    return db;
                  }));

      assertTrue(store.eraseDeleted());
      var ofTable = new SharedFileChecks(new Violations());
      boolean mayDrop = store.use(db -> ofTable.mayDrop(db, store.packed(), place.file(), chunks));
      assertFalse(mayDrop);

      for (var failed : List.of(ofJournal, ofTable)) {
        assertEquals(List.of(Invariant.SHARED_FILE_IS_REPLACED), failed.violations().invariants());
      }
    }
  }

  @Test
  void journalFileStaysUntilTheRowsOfItsBlobsAreFlushed() {
    try (var store = open()) {
      await(() -> store.catalogue().complete());
      var blob = write(store, 1, 1).keySet().iterator().next();
      long file = store.packed().journaled.get(blob).place(0).file();
      var early = new SharedFileChecks(new Violations());
      store.use(
          db -> {
            store.packed().settle(db, file, List.of(blob), Set.of());
            assertThrows(
                ChunkStoreException.class, () -> early.beforeRetiring(db, store.packed(), file));
            db.sync();
            new SharedFileChecks(violations).beforeRetiring(db, store.packed(), file);
            return db;
          });
      assertEquals(List.of(Invariant.SHARED_FILE_IS_REPLACED), early.violations().invariants());
    }
  }

  @Test
  void chunkIsFlushedInTheJournalAlthoughItHasJustBeenMoved() {
    try (var store = open()) {
      var blob = begin(store, 1);
      blob.append(bytes(0), CHUNK);
      var record = store.packed().journaled.get(blob.id()).place(0);
      store.use(
          db -> {
            store.packed().settle(db, record.file(), List.of(blob.id()), Set.of());
            return db;
          });
      assertEquals(0, store.packed().flushedBytes(List.of(record)));
      blob.finish();
      assertEquals(CHUNK, store.packed().flushedBytes(List.of(record)));
    }
  }

  @AfterEach
  void movesAndCompactionsViolateNothing() {
    assertEquals(List.of(), violations.messages());
  }

  @Test
  void blobCanSpanTwoJournalFiles() throws Exception {
    try (var store = open()) {
      var across = begin(store, 7);
      for (int chunk = 0; chunk < 3; chunk++) {
        across.append(bytes(chunk), CHUNK);
      }
      write(store, MORE_THAN_A_FILE, 1);
      awaitMoved(store);
      assertEquals(0, store.held(across.id()));
      for (int chunk = 3; chunk < 7; chunk++) {
        across.append(bytes(chunk), CHUNK);
      }
      across.finish();
      for (boolean moved : new boolean[] {false, true}) {
        assertEquals(7, store.held(across.id()));
        for (int chunk = 0; chunk < 7; chunk++) {
          assertArrayEquals(bytes(chunk), store.read(across.id(), chunk));
          assertArrayEquals(bytes(chunk), store.readVerified(across.id(), chunk));
        }
        if (!moved) {
          write(store, MORE_THAN_A_FILE, 1);
          awaitMoved(store);
        }
      }
    }
  }

  @Test
  void partiallyMovedBlobSurvivesCrash() throws Exception {
    var copy = folder.resolve("copy");
    BlobId blob;
    try (var store = open()) {
      var across = begin(store, 3);
      blob = across.id();
      across.append(bytes(0), CHUNK);
      across.append(bytes(1), CHUNK);
      write(store, MORE_THAN_A_FILE, 1);
      awaitMoved(store);
      across.append(bytes(2), CHUNK);
      across.finish();
      copy(folder.resolve("store"), copy);
    }
    try (var store = ChunkStore.open(copy, CLOCK)) {
      assertEquals(3, store.held(blob));
      for (int chunk = 0; chunk < 3; chunk++) {
        assertArrayEquals(bytes(chunk), store.read(blob, chunk));
      }
    }
  }

  @Test
  void unremovedJournalFileIsMovedAgain() throws Exception {
    var kept = folder.resolve("kept");
    Map<BlobId, Integer> written;
    Path first;
    try (var store = open()) {
      first = journalFiles(folder.resolve("store/journal")).getFirst();
      Files.createLink(kept, first);
      written = write(store, MORE_THAN_A_FILE, 1);
      awaitMoved(store);
    }
    Files.createLink(first, kept);
    try (var store = open()) {
      awaitMoved(store);
      assertRead(store, written, 1);
    }
  }

  @Test
  void compactionFreesSpaceOfDeletedBlobs() throws Exception {
    Map<BlobId, Integer> written;
    try (var store = open()) {
      written = write(store, 3 * MORE_THAN_A_FILE, 1);
      awaitMoved(store);
      var before = tableBytes(store);
      var deleted = new ArrayList<BlobId>();
      int turn = 0;
      for (var blob : List.copyOf(written.keySet())) {
        if (turn++ % 4 != 0) {
          deleted.add(blob);
          written.remove(blob);
        }
      }
      store.delete(deleted);
      store.maintain();
      await(() -> tableBytes(store) < before / 2);
      assertRead(store, written, 1);
      for (var blob : deleted) {
        assertEquals(
            Kind.MISSING,
            assertThrows(ChunkStoreException.class, () -> store.read(blob, 0)).kind());
      }
    }
    try (var store = open()) {
      assertRead(store, written, 1);
    }
  }

  @Test
  void nearlyFullDiskCompactsTablesThatAreMostlyLive() throws Exception {
    try (var store = open()) {
      var written = write(store, 2 * MORE_THAN_A_FILE, 1);
      awaitMoved(store);
      long before = tableBytes(store);
      var blobs = written.keySet().stream().sorted(BlobId.ORDER).toList();
      var deleted = blobs.stream().filter(blob -> blobs.indexOf(blob) % 4 == 0).toList();
      deleted.forEach(written::remove);
      store.delete(deleted);
      var compaction = new TableCompaction(store.packed(), checks);
      await(() -> !store.use(db -> compaction.compact(db, folder.resolve("store/pending"), true)));
      assertTrue(tableBytes(store) < 0.9 * before, tableBytes(store) + " of " + before);
      assertRead(store, written, 1);
    }
  }

  @Test
  void damagedTableIsNotCompacted() throws Exception {
    try (var store = open()) {
      var written = write(store, MORE_THAN_A_FILE, 1);
      awaitMoved(store);
      var blobs = List.copyOf(written.keySet());
      damageTable();
      int damaged = damaged(store, blobs);
      assertTrue(damaged > 0);
      store.delete(
          blobs.stream()
              .filter(blob -> !isDamaged(store, blob))
              .limit(MORE_THAN_A_FILE - 5)
              .toList());
      store.maintain();
      // The same thread moves a second file after the compaction.
      write(store, MORE_THAN_A_FILE, 1);
      awaitMoved(store);
      assertEquals(damaged, damaged(store, blobs));
    }
  }

  @Test
  void damagedJournalChunkMakesBlobIncomplete() throws Exception {
    try (var store = open()) {
      var written = write(store, 5, 1);
      damage(journalFiles(folder.resolve("store/journal")).getFirst(), CHUNK / 2);
      var damaged =
          written.keySet().stream()
              .filter(blob -> isDamaged(store, blob))
              .findFirst()
              .orElseThrow();
      var others = write(store, MORE_THAN_A_FILE, 1);
      awaitMoved(store);
      assertEquals(0, store.held(damaged));
      assertRead(store, others, 1);
      // A repair replaces it.
      var length = OptionalLong.of(CHUNK);
      var repaired = store.begin(damaged, length, true);
      repaired.append(bytes(written.getOrDefault(damaged, 0)), CHUNK);
      repaired.finish();
      assertEquals(1, store.held(damaged));
      assertRead(store, written, 1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void damagedJournalRecordDoesNotCostTheStoreAtTheNextStart(boolean repaired) throws Exception {
    BlobId first;
    Map<BlobId, Integer> others;
    try (var store = open()) {
      first = write(store, 1, 1).keySet().iterator().next();
      others = write(store, 3, 1);
      damage(journalFiles(folder.resolve("store/journal")).getFirst(), CHUNK / 2);
      if (repaired) {
        var again = store.begin(first, OptionalLong.of(CHUNK), true);
        again.append(bytes(0), CHUNK);
        again.finish();
        others.put(first, 0);
      }
    }
    try (var store = open()) {
      assertEquals(others.keySet(), StoreFolders.blobs(store).keySet());
      assertRead(store, others, 1);
    }
  }

  private ChunkStore open() {
    return ChunkStore.openAmong(1, folder.resolve("store"), CLOCK, DiskAccess.DIRECT, violations);
  }

  private static OpenBlob begin(ChunkStore store, int chunks) {
    var length = OptionalLong.of((long) chunks * CHUNK);
    return store.begin(FirstReleaseIds.forLength(length), length, false);
  }

  /** By blob: the seed of its first chunk, see {@link #bytes}. */
  private static Map<BlobId, Integer> write(ChunkStore store, int blobs, int chunks) {
    var written = new HashMap<BlobId, Integer>();
    for (int number = 0; number < blobs; number++) {
      var blob = begin(store, chunks);
      for (int chunk = 0; chunk < chunks; chunk++) {
        blob.append(bytes(number + chunk), CHUNK);
      }
      blob.finish();
      written.put(blob.id(), number);
    }
    return written;
  }

  private static void assertRead(ChunkStore store, Map<BlobId, Integer> written, int chunks) {
    var held = StoreFolders.blobs(store);
    written.forEach(
        (blob, number) -> {
          assertEquals(chunks, held.get(blob));
          for (int chunk = 0; chunk < chunks; chunk++) {
            var array = new byte[CHUNK];
            var read = store.reads().read(blob, chunk, ChunkReading.into(() -> array));
            assertArrayEquals(bytes(number + chunk), read);
            assertEquals(true, read == array);
          }
        });
  }

  private static byte[] bytes(int seed) {
    var bytes = new byte[CHUNK];
    new SplittableRandom(seed).nextBytes(bytes);
    return bytes;
  }

  private void awaitMoved(ChunkStore store) {
    store.maintain();
    await(() -> journalFiles(folder.resolve("store/journal")).size() == 1);
  }

  private static long tableBytes(ChunkStore store) {
    return store.use(
        db -> PackedTables.sizes(db).values().stream().mapToLong(Long::longValue).sum());
  }

  private static int damaged(ChunkStore store, List<BlobId> blobs) {
    return (int) blobs.stream().filter(blob -> isDamaged(store, blob)).count();
  }

  private static boolean isDamaged(ChunkStore store, BlobId blob) {
    try {
      store.readVerified(blob, 0);
      return false;
    } catch (ChunkStoreException failed) {
      return failed.kind() == Kind.DAMAGED;
    }
  }

  private void damageTable() throws IOException {
    try (var files = Files.list(folder.resolve("store/db"))) {
      damage(
          files.filter(file -> file.toString().endsWith(".sst")).findFirst().orElseThrow(),
          5_000_000);
    }
  }

  private static void damage(Path file, long position) throws IOException {
    try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(new byte[64]), position);
    }
  }
}
