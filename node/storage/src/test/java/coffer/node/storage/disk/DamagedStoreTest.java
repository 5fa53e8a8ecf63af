package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.Folders;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that damage to any file of a chunk store costs only the chunks that it covers. */
final class DamagedStoreTest {
  private static final int BLOCK = 4096;
  private static final int BLOB_BYTES = 9000;

  @TempDir static Path root;
  private static final AtomicInteger IDS = new AtomicInteger();
  private static final List<BlobId> BLOBS = new ArrayList<>();
  private static final List<BlobId> DELETED = new ArrayList<>();

  private enum Damage {
    FLIPPED_BIT,
    FIRST_BLOCK,
    MIDDLE_BLOCK,
    LAST_BLOCK,
    TRUNCATED,
    MISSING;

    void apply(Path file) throws IOException {
      var bytes = Files.readAllBytes(file);
      int middle = bytes.length / 2;
      switch (this) {
        case FLIPPED_BIT -> bytes[middle] ^= 4;
        case FIRST_BLOCK -> zero(bytes, 0);
        case MIDDLE_BLOCK -> zero(bytes, middle);
        case LAST_BLOCK -> zero(bytes, bytes.length - 1);
        case TRUNCATED -> bytes = Arrays.copyOf(bytes, middle);
        case MISSING -> {
          Files.delete(file);
          return;
        }
      }
      Files.write(file, bytes);
    }

    private static void zero(byte[] bytes, int within) {
      int start = within - within % BLOCK;
      Arrays.fill(bytes, start, Math.min(bytes.length, start + BLOCK), (byte) 0);
    }
  }

  /** Leaves rows in a table and in two logs, and chunks in tables, in the journal and in a file. */
  @BeforeAll
  static void fill() {
    for (int life = 0; life < 3; life++) {
      try (var store = open(original())) {
        StoreFolders.await(() -> store.packed().fullFiles().isEmpty());
        if (life == 1) {
          store.delete(DELETED);
          CataloguedBlobs.flush(store, db -> db.rows);
          CataloguedBlobs.flush(store, ChunkDatabase::catalogueFamily);
          BLOBS.add(write(store, Lane.FILE));
          BLOBS.add(write(store, Lane.LARGE));
        }
        for (int count = 0; count < 7; count++) {
          BLOBS.add(write(store, Lane.PACKED));
        }
        if (life == 0) {
          DELETED.add(write(store, Lane.PACKED));
        } else if (life == 2) {
          store.delete(List.of(write(store, Lane.PACKED)));
        }
      }
    }
  }

  @TestFactory
  List<DynamicTest> damageCostsOnlyWhatItCovers() throws IOException {
    var tests = new ArrayList<DynamicTest>();
    for (var file : files()) {
      for (var damage : Damage.values()) {
        boolean repeatsFirstBlock = damage == Damage.MIDDLE_BLOCK || damage == Damage.LAST_BLOCK;
        if (repeatsFirstBlock && Files.size(original().resolve(file)) <= BLOCK) {
          continue;
        }
        tests.add(DynamicTest.dynamicTest(damage + " " + file, () -> damageStopped(file, damage)));
        if (damage == Damage.MISSING || Boolean.getBoolean("coffer.long")) {
          tests.add(
              DynamicTest.dynamicTest(
                  damage + " " + file + " while open", () -> damageRunning(file, damage)));
        }
      }
    }
    return tests;
  }

  private static void damageStopped(Path file, Damage damage) throws IOException {
    var folder = copy();
    var spared = spared(folder.resolve(file), damage);
    try (var store = open(folder)) {
      assertRecovers(store, spared);
    }
    Folders.delete(folder);
  }

  private static void damageRunning(Path file, Damage damage) throws IOException {
    var folder = copy();
    List<BlobId> spared;
    // The move of the old journal file ends with the deletion of this list.
    var deletions = Folders.list(folder.resolve("deleted")).getFirst();
    try (var store = open(folder)) {
      StoreFolders.await(() -> Files.notExists(deletions));
      store.delete(List.of(write(store, Lane.PACKED)));
      spared = spared(successorOf(folder.resolve(file)), damage);
      assertRecovers(store, spared);
    }
    try (var store = open(folder)) {
      assertRecovers(store, spared);
    }
    Folders.delete(folder);
  }

  /** An opening replaces some files by ones with a higher number. */
  private static Path successorOf(Path file) throws IOException {
    var kind = file.toString().replaceAll("[0-9]", "");
    return Files.exists(file)
        ? file
        : Folders.list(file.resolveSibling("")).stream()
            .filter(other -> other.toString().replaceAll("[0-9]", "").equals(kind))
            .toList()
            .getLast();
  }

  @Test
  void damagedDatabaseServesFilesAndTheJournalAndCallsNothingMissing() throws IOException {
    var folder = copy();
    Files.delete(folder.resolve("db/CURRENT"));
    try (var store = open(folder)) {
      assertTrue(isReadable(store, BLOBS.get(7)) && isReadable(store, BLOBS.getLast()));
      assertFalse(store.catalogue().complete());
      assertRefused(() -> store.read(BLOBS.getFirst(), 0));
      assertRefused(() -> write(store, Lane.FILE));
    }
  }

  @Test
  void salvageCopiesNoSoundTableAndKeepsDeletions() throws IOException {
    var folder = copy();
    var sound = Files.createLink(folder.resolve("witness"), fileOf(folder, BLOBS.getFirst()));
    var spared = spared(fileOf(folder, BLOBS.get(9)), Damage.LAST_BLOCK);
    try (var store = open(folder)) {
      assertRecovers(store, spared);
      assertEquals(1, Disk.setAsideFiles(folder).size());
      assertTrue(Files.isSameFile(sound, fileOf(folder, BLOBS.getFirst())));
      assertEquals(0, store.held(DELETED.getFirst()));
    }
  }

  @ParameterizedTest
  @CsvSource({"db, db.partial", "db, db.salvaged", "db.replaced, db.salvaged", "db.replaced, db"})
  void salvageSurvivesACrashAtEachStep(String oldName, String newName) throws IOException {
    var folder = copy();
    Files.delete(folder.resolve("db/CURRENT"));
    try (var store = open(folder)) {
      store.salvage();
    }
    Files.move(folder.resolve("db"), folder.resolve(oldName));
    Files.move(folder.resolve("db.salvaged"), folder.resolve(newName));
    assertEquals(Optional.empty(), Disk.missingFolder(folder));
    try (var store = open(folder)) {
      assertRecovers(store, new ArrayList<>(BLOBS));
    }
  }

  @Test
  void filesThatAreReadableAgainGiveTheirBlobsBack() throws IOException {
    var folder = copy();
    var journal = StoreFolders.journalFiles(folder.resolve("journal")).getFirst();
    var away = Files.move(journal, folder.resolve("away"));
    var table = fileOf(folder, BLOBS.getFirst());
    var bytes = Files.readAllBytes(table);
    Files.write(table, new byte[bytes.length]);
    try (var store = open(folder)) {
      assertRecovers(store, new ArrayList<>());
      assertEquals(0, store.held(BLOBS.getFirst()) + store.held(BLOBS.getLast()));
    }
    var setAside = Files.write(Disk.setAsideFiles(folder).getFirst(), bytes);
    Files.move(away, setAside.resolveSibling(journal.getFileName()));
    try (var store = open(folder)) {
      assertRecovers(store, new ArrayList<>(BLOBS));
      assertEquals(List.of(), Disk.setAsideFiles(folder));
    }
  }

  @Test
  void failedFlushStopsWritesUntilTheRecoveryAndIsNeverRepeated() throws IOException {
    try (var store = open(copy())) {
      StoreFolders.await(() -> store.packed().fullFiles().isEmpty());
      var unflushed = appended(store, Lane.PACKED);
      // An interrupt fails the flush, and closes the file.
      Thread.currentThread().interrupt();
      assertThrows(ChunkStoreException.class, unflushed::finish);
      assertTrue(Thread.interrupted());

      assertFalse(store.isWritable());
      assertTrue(BLOBS.stream().allMatch(blob -> isReadable(store, blob)));
      assertRecovers(store, new ArrayList<>(BLOBS));
      assertRefused(unflushed::finish);
    }
  }

  @Test
  void logsThatRocksDbHasFlushedAndTornEndsAreNoDamage() throws IOException {
    var folder = copy();
    var lengths = Files.readAllBytes(folder.resolve("db/LENGTHS"));
    try (var store = open(folder)) {
      CataloguedBlobs.flush(store, db -> db.rows);
      CataloguedBlobs.flush(store, ChunkDatabase::catalogueFamily);
    }
    Files.write(folder.resolve("db/LENGTHS"), lengths);
    var manifest =
        folder.resolve("db").resolve(Files.readString(folder.resolve("db/CURRENT")).strip());
    Files.write(
        manifest, Arrays.copyOf(Files.readAllBytes(manifest), 9), StandardOpenOption.APPEND);
    try (var store = open(folder)) {
      assertEquals(Optional.empty(), store.recovery().fault());
    }
  }

  /** Also writes new blobs, and adds them to the list. */
  private static void assertRecovers(ChunkStore store, List<BlobId> spared) {
    // Some damage shows only when it is read.
    BLOBS.forEach(blob -> isReadable(store, blob));
    StoreFolders.await(() -> isMaintained(store));
    spared.add(write(store, Lane.PACKED));
    spared.add(write(store, Lane.FILE));
    assertEquals(List.of(), spared.stream().filter(blob -> !isReadable(store, blob)).toList());
    var listed = StoreFolders.blobs(store);
    spared.forEach(blob -> assertEquals(1, listed.get(blob)));
    assertEquals(listed.size(), store.catalogue().totals().blobs());
    assertEquals(List.of(), store.violations().messages());
  }

  private static boolean isMaintained(ChunkStore store) {
    store.maintain();
    try {
      StoreFolders.blobs(store);
      store.catalogue().pieces(BLOBS);
      return store.isWritable() && store.packed().fullFiles().isEmpty();
    } catch (ChunkStoreException damageFound) {
      return false;
    }
  }

  private static void assertRefused(Runnable call) {
    assertEquals(Kind.CLOSED, assertThrows(ChunkStoreException.class, call::run).kind());
  }

  /** Damages a file, and returns the blobs whose bytes, with their frames, are unchanged. */
  private static List<BlobId> spared(Path file, Damage damage) throws IOException {
    var before = text(Files.readAllBytes(file));
    damage.apply(file);
    var after = Files.exists(file) ? text(Files.readAllBytes(file)) : "";
    var spared = new ArrayList<BlobId>();
    for (var blob : BLOBS) {
      int at = before.indexOf(text(content(blob)));
      int from = Math.max(0, at - 64);
      int to = Math.min(before.length(), at + BLOB_BYTES + 64);
      if (at < 0 || file.endsWith("spare") || before.regionMatches(from, after, from, to - from)) {
        spared.add(blob);
      }
    }
    return spared;
  }

  private static boolean isReadable(ChunkStore store, BlobId blob) {
    try {
      assertArrayEquals(content(blob), store.readVerified(blob, 0));
      return true;
    } catch (ChunkStoreException unreadable) {
      return false;
    }
  }

  /** The node mends {@code format} before the store opens. The write trial may not have ended. */
  private static List<Path> files() throws IOException {
    try (var files = Files.walk(original())) {
      return files
          .filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0)
          .map(original()::relativize)
          .filter(file -> !file.toString().matches("format.*|write-.*|db/LOG.old.*"))
          .sorted()
          .toList();
    }
  }

  private static Path fileOf(Path folder, BlobId blob) throws IOException {
    for (var file : Folders.list(folder.resolve("db"))) {
      if (file.toString().endsWith(".sst")
          && text(Files.readAllBytes(file)).contains(text(content(blob)))) {
        return file;
      }
    }
    throw new AssertionError("no table has " + blob);
  }

  private static Path original() {
    return root.resolve("original");
  }

  private static Path copy() throws IOException {
    var folder = Files.createTempDirectory(root, "copy").resolve("chunks");
    StoreFolders.copy(original(), folder);
    Files.writeString(folder.resolve("write-mode"), "cached");
    return folder;
  }

  private static ChunkStore open(Path folder) {
    return ChunkStore.open(folder, Clock.systemUTC());
  }

  private static BlobId write(ChunkStore store, Lane lane) {
    var blob = appended(store, lane);
    blob.finish();
    return blob.id();
  }

  private static OpenBlob appended(ChunkStore store, Lane lane) {
    // Fixed ids give the same files in each run.
    int tag =
        switch (lane) {
          case PACKED -> 1;
          case LARGE -> 2;
          case FILE -> 3;
        };
    var id = BlobId.parse("%02x%030x".formatted(tag, IDS.incrementAndGet()));
    var blob = store.begin(id, OptionalLong.of(BLOB_BYTES), false);
    blob.append(content(id), BLOB_BYTES);
    return blob;
  }

  private static byte[] content(BlobId blob) {
    var bytes = new byte[BLOB_BYTES];
    new Random(blob.hashCode()).nextBytes(bytes);
    return bytes;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  @Test
  void setAsideFileExpiresByRunningTimeAndNotByTheDate() throws IOException {
    var folder = copy();
    var table = Files.createDirectories(folder.resolve(SetAsideFiles.FOLDER)).resolve("1.sst");
    Files.write(table, new byte[100]);
    try (var store =
        ChunkStore.open(folder, Clock.offset(Clock.systemUTC(), Duration.ofDays(365)))) {
      store.maintain();
      assertTrue(Files.exists(table));
      var nanos = new AtomicLong();
      var files = new SetAsideFiles(folder, nanos::get);
      assertFalse(files.restoreFrom(table, store));
      nanos.set(Duration.ofDays(30).toNanos());
      assertTrue(files.restoreFrom(table, store));
    }
  }
}
