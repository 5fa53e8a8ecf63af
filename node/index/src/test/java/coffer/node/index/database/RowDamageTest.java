package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogPosition;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.Folders;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Tests of damaged database files. */
final class RowDamageTest {
  private static final LogPosition AT = new LogPosition(1, 7);

  @TempDir Path folder;

  private IndexRows filled() {
    var rows = new IndexRows(folder);
    var changes = new RowChanges();
    for (int number = 0; number < 2_000; number++) {
      changes.put(RowKeys.bucket("bucket-" + number), new byte[] {1, (byte) number});
    }
    rows.apply(AT, changes.encode());
    rows.persist();
    return rows;
  }

  private static byte[] snapshot(IndexRows rows) throws Exception {
    var bytes = new ByteArrayOutputStream();
    rows.writeSnapshot(bytes);
    return bytes.toByteArray();
  }

  /**
   * Damages rows except the first ones: a file begins with the applied position, which is read at
   * start-up.
   */
  private static void damageRows(Path table) throws Exception {
    damage(table, 8_192);
  }

  private static void damage(Path table, long from) throws Exception {
    try (var file = new RandomAccessFile(table.toFile(), "rw")) {
      for (long at = from; at < file.length() / 2; at += 512) {
        file.seek(at);
        int was = file.read();
        file.seek(at);
        file.write(was ^ 0x10);
      }
    }
  }

  private static byte[] read(IndexRows rows, int number) {
    return rows.read(view -> view.get(RowKeys.bucket("bucket-" + number))).orElseThrow();
  }

  @Test
  void damagedRowsAreReplacedBySnapshot() throws Exception {
    byte[] good;
    try (var rows = filled()) {
      good = snapshot(rows);
      rows.tableFiles().forEach(file -> assertTrue(Files.exists(file), file.toString()));
      damageRows(rows.tableFiles().getFirst());
    }
    try (var rows = new IndexRows(folder)) {
      rows.health().onDamage(failure -> true);
      assertThrows(UncheckedIOException.class, () -> read(rows, 1_500));
      assertTrue(rows.health().damaged());
      assertEquals(AT, rows.replace(new ByteArrayInputStream(good)));
      assertFalse(rows.health().damaged());
      assertEquals(1, rows.health().replacements());
      for (int number = 0; number < 2_000; number++) {
        assertArrayEquals(new byte[] {1, (byte) number}, read(rows, number));
      }
      rows.apply(
          new LogPosition(1, 8),
          new RowChanges().put(RowKeys.bucket("later"), new byte[1]).encode());
      assertEquals(8, rows.applied().index());
    }
    try (var rows = new IndexRows(folder)) {
      assertEquals(8, rows.applied().index());
      assertArrayEquals(new byte[] {1, 5}, read(rows, 5));
    }
  }

  @Test
  void undamagedRowsAreServedWithoutOtherReplica() throws Exception {
    try (var rows = filled()) {
      damageRows(rows.tableFiles().getFirst());
    }
    try (var rows = new IndexRows(folder)) {
      assertThrows(UncheckedIOException.class, () -> read(rows, 1_500));
      assertFalse(rows.health().damaged());
      assertEquals(1, rows.health().damages());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "While pread offset 0 len 9: 1.sst: Input/output error, true",
    "While reading file sequentially: MANIFEST-1: Input/output error, true",
    "While open a file for random read: 1.sst: No such file or directory, true",
    "While open a file for random read: 1.sst: Too many open files, false",
    "While appending to file: 1.sst: Input/output error, false",
    "While fdatasync: 1.sst: Input/output error, false"
  })
  void unreadableFileIsDamageButAFailedWriteIsNot(String text, boolean damage) {
    var status = new Status(Status.Code.IOError, Status.SubCode.None, text);
    assertEquals(damage, RowDamage.in(new RocksDBException(text, status)));
  }

  @Test
  void unflushedEntryOutlastsACompactionThatMeetsDamage() throws Exception {
    var later = new LogPosition(1, 9);
    var entry = new RowChanges().put(RowKeys.job("unflushed"), new byte[1]).encode();
    try (var rows = filled()) {
      var table = rows.tableFiles().getFirst();
      rows.apply(
          new LogPosition(1, 8),
          new RowChanges().put(RowKeys.job("flushed"), new byte[1]).encode());
      rows.persist();
      rows.attach((_, _, visitor) -> visitor.entry(later, entry));
      rows.apply(later, entry);
      damageRows(table);
      var field = IndexRows.class.getDeclaredField("database");
      field.setAccessible(true);
      try (var use = ((SharedDatabase) field.get(rows)).use()) {
        // The memtable has no row in this range, and so is not flushed first.
        assertThrows(
            RocksDBException.class,
            () ->
                use.rocks()
                    .compactRange(
                        use.rocks().getDefaultColumnFamily(),
                        RowKeys.bucket("a"),
                        RowKeys.bucket("z")));
      }

      rows.checkpoint(folder.resolve("checkpoint"));

      assertTrue(rows.hasDamagedFile());
      try (var saved = new SavedRows(folder.resolve("checkpoint"))) {
        assertTrue(saved.get(RowKeys.job("unflushed")).isPresent());
      }
    }
  }

  @Test
  void runningDatabaseReplacesItsOptionsAndReportsItsManifest() throws Exception {
    try (var rows = filled()) {
      for (var file : Folders.list(folder)) {
        if (file.toString().contains("OPTIONS-")) {
          Files.delete(file);
        }
      }
      rows.checkpoint(folder.resolve("checkpoint"));
      rows.verifyManifest();
      assertFalse(rows.hasDamagedFile());

      damage(folder.resolve(Files.readString(folder.resolve("CURRENT")).strip()), 0);
      new ScrubbedRows(rows).next(Optional.empty());
      assertTrue(rows.hasDamagedFile());
    }
  }

  @Test
  void appliedEntryIsNotRepeated() throws Exception {
    try (var rows = filled()) {
      rows.apply(AT, new RowChanges().put(RowKeys.bucket("bucket-1"), new byte[] {9, 9}).encode());
      assertArrayEquals(new byte[] {1, 1}, read(rows, 1));
    }
  }

  @Test
  void waitEndsOnShutdown() throws Exception {
    var health = new RowHealth();
    health.onDamage(failure -> true);
    assertTrue(health.found(new CorruptRowException("a test's")));
    var waiting = CompletableFuture.runAsync(health::awaitWhole);
    health.stop();
    var failure =
        assertThrows(
            java.util.concurrent.ExecutionException.class, () -> waiting.get(5, TimeUnit.SECONDS));
    assertTrue(failure.getCause() instanceof IllegalStateException);
  }

  @Test
  void unopenableDatabaseIsReportedAsDamaged() throws Exception {
    filled().close();
    try (var files = Files.list(folder)) {
      var manifest =
          files
              .filter(file -> file.getFileName().toString().startsWith("MANIFEST"))
              .findFirst()
              .orElseThrow();
      damage(manifest, 0);
    }
    assertThrows(DamagedLogException.class, () -> new IndexRows(folder).close());
  }
}
