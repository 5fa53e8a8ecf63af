package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.conversion.ConversionProgress.Stage;
import coffer.node.index.database.EntryGuard.Readers;
import coffer.node.index.log.LogPosition;
import coffer.node.index.row.ForgedRowException;
import coffer.node.index.row.PositionCodec;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.KilledFolder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Tests of the rows of older releases: they are encrypted in the background, and those without a
 * MAC are rejected afterwards.
 */
final class RowConversionTest {
  private static final int ROWS = 1300;
  private static final byte[] KEY =
      "a key, as a root key derives one".getBytes(StandardCharsets.US_ASCII);
  private static final String BUCKET = "0".repeat(32);

  @TempDir Path folder;
  private final RowCache cache = new RowCache(1 << 20);

  @AfterEach
  void close() {
    cache.close();
  }

  private static byte[] key(int number) {
    return RowKeys.object(BUCKET, "%05d".formatted(number));
  }

  private static byte[] value(int number) {
    return new byte[] {1, (byte) (number >> 8), (byte) number};
  }

  private void writtenByAnOlderRelease() {
    try (var rows = new IndexRows(folder, cache, RowGuard.none())) {
      var changes = new RowChanges();
      for (int number = 0; number < ROWS; number++) {
        changes.put(key(number), value(number));
      }
      rows.apply(new LogPosition(1, 1), changes.encode());
    }
  }

  private IndexRows open(Path directory, boolean refusing) {
    return new IndexRows(directory, cache, RowGuard.of(new RowBinding(KEY), refusing));
  }

  private static void readAll(IndexRows rows) {
    for (int number = 0; number < ROWS; number++) {
      var key = key(number);
      assertArrayEquals(value(number), rows.read(view -> view.get(key)).orElseThrow());
    }
  }

  /** Copies the files of the open database, in the state that a kill would leave. */
  private Path killed(String name) throws IOException {
    var copy = folder.resolveSibling(folder.getFileName() + name);
    KilledFolder.copy(folder, copy);
    return copy;
  }

  @Test
  void unboundRowsAreServedDuringBinding() throws Exception {
    writtenByAnOlderRelease();
    Path left;
    try (var rows = open(folder, false)) {
      readAll(rows);
      assertTrue(rows.encryptNext());
      rows.persist();
      assertTrue(rows.encryptNext());
      readAll(rows);
      rows.apply(new LogPosition(1, 2), new RowChanges().put(key(0), value(0)).encode());
      left = killed("-killed");
    }
    try (var rows = open(left, false)) {
      readAll(rows);
      int steps = 0;
      while (rows.encryptNext()) {
        steps++;
      }
      assertEquals(1, steps);
      readAll(rows);
    }
    try (var rows = open(left, true)) {
      readAll(rows);
      assertEquals(1, rows.applied().index());
    }
  }

  @Test
  void unboundRowsAreRejectedAfterBinding() throws Exception {
    writtenByAnOlderRelease();
    try (var rows = open(folder, false)) {
      while (rows.encryptNext()) {
        readAll(rows);
      }
    }
    change(key(7), value(7));
    // The database itself records that all rows have a MAC.
    try (var rows = open(folder, false)) {
      assertFalse(rows.encryptNext());
      assertThrows(ForgedRowException.class, () -> rows.read(view -> view.get(key(7))));
      assertArrayEquals(value(8), rows.read(view -> view.get(key(8))).orElseThrow());
    }
  }

  private void change(byte[] key, byte[] value) throws RocksDBException {
    try (var options = new Options();
        var rocks = RocksDB.open(options, folder.toString())) {
      rocks.put(key, value);
    }
  }

  @Test
  void replicatedRowsAreCompatibleAndBoundByReceiver() throws Exception {
    writtenByAnOlderRelease();
    var snapshot = new ByteArrayOutputStream();
    try (var rows = open(folder, false)) {
      while (rows.encryptNext()) {
        rows.writeSnapshot(new ByteArrayOutputStream());
      }
      rows.writeSnapshot(snapshot);
    }
    var older = folder.resolve("older");
    var newer = folder.resolve("newer");
    for (var directory : new Path[] {older, newer}) {
      try (var rows =
          directory == older ? new IndexRows(older, cache, RowGuard.none()) : open(newer, true)) {
        rows.installSnapshot(new ByteArrayInputStream(snapshot.toByteArray()));
        readAll(rows);
      }
    }
  }

  /** As release 0.5.0 leaves its rows, with its note that all have a MAC. */
  private void writtenWithMacs() throws RocksDBException {
    var binding = new RowBinding(KEY);
    try (var options = new Options().setCreateIfMissing(true);
        var rocks = RocksDB.open(options, folder.toString())) {
      for (int number = 0; number < ROWS; number++) {
        rocks.put(key(number), binding.bindInClear(key(number), value(number)));
      }
      var note = new byte[] {RowKeys.META, 2};
      rocks.put(note, binding.bindInClear(note, new byte[] {1, 1, 0}));
      var position = PositionCodec.encode(new LogPosition(1, 1));
      rocks.put(RowKeys.meta(), binding.bind(RowKeys.meta(), position));
    }
  }

  private static void encryptAll(IndexRows rows) {
    while (rows.encryptNext()) {
      assertEquals(Stage.ENCRYPTING, rows.conversion().stage());
    }
  }

  private List<Integer> rowsInTheClear() throws IOException {
    var found = new ArrayList<Integer>();
    try (var saved = new SavedRows(folder)) {
      for (int number = 0; number < ROWS; number++) {
        if (!RowBinding.isEncrypted(saved.get(key(number)).orElseThrow())) {
          found.add(number);
        }
      }
    }
    return found;
  }

  @Test
  void eachStageOutlastsARestart() throws Exception {
    writtenWithMacs();
    try (var rows = open(folder, true)) {
      assertTrue(rows.encryptNext());
      readAll(rows);
    }
    try (var rows = open(folder, true)) {
      assertEquals(512, rows.conversion().seen());
      assertTrue(rows.conversion().estimated() >= ROWS);
      encryptAll(rows);
    }
    assertEquals(List.of(), rowsInTheClear());
    try (var rows = open(folder, true)) {
      readAll(rows);
      assertEquals(Stage.ERASING, rows.conversion().stage());
      rows.plaintextErased(rows.conversion());
    }
    try (var rows = open(folder, true)) {
      assertEquals(Stage.DONE, rows.conversion().stage());
    }
  }

  @Test
  void forgedRowsDoNotBecomeAuthentic() throws Exception {
    writtenWithMacs();
    change(key(7), value(7));
    change(key(8), new RowBinding(KEY).bindInClear(key(9), value(9)));
    try (var rows = open(folder, true)) {
      encryptAll(rows);
      assertThrows(ForgedRowException.class, () -> rows.read(view -> view.get(key(7))));
      assertThrows(ForgedRowException.class, () -> rows.read(view -> view.get(key(8))));
    }
    assertEquals(List.of(7, 8), rowsInTheClear());
  }

  @Test
  void newReplicaHasNothingToDoUntilItGetsPlaintext(@TempDir Path fresh) throws Exception {
    writtenWithMacs();
    try (var rows = open(fresh, true)) {
      assertEquals(Stage.DONE, rows.conversion().stage());
      rows.entryGuard().inCluster(new EntryCipher(List.of(KEY), () -> 0, KEY), () -> Readers.PLAIN);
      rows.apply(new LogPosition(1, 1), rows.entry(new RowChanges().put(key(0), value(0))));
      var erasing = rows.conversion();
      assertEquals(Stage.ERASING, erasing.stage());

      rows.adopt(folder, new LogPosition(1, 1));
      rows.plaintextErased(erasing);

      assertEquals(Stage.ENCRYPTING, rows.conversion().stage());
    }
  }

  @Test
  void encryptedRowsOfAnotherReplicaLeaveTheErasureToBeDone(@TempDir Path other) throws Exception {
    var snapshot = new ByteArrayOutputStream();
    writtenWithMacs();
    try (var rows = open(folder, true);
        var fresh = open(other, true)) {
      rows.writeSnapshot(snapshot);
      for (var each : List.of(rows, fresh)) {
        each.installSnapshot(new ByteArrayInputStream(snapshot.toByteArray()));
      }
      assertEquals(Stage.ERASING, rows.conversion().stage());
      assertEquals(Stage.DONE, fresh.conversion().stage());
    }
  }

  @Test
  void errorNamesRow() throws Exception {
    var told = new ArrayList<String>();
    var guard = RowGuard.of(new RowBinding(KEY), true);
    guard.onRefused(row -> told.add(row.toString()));
    writtenByAnOlderRelease();
    try (var rows = open(folder, false)) {
      while (rows.encryptNext()) {
        readAll(rows);
      }
    }
    change(key(7), new byte[] {1});
    try (var rows = new IndexRows(folder, cache, guard)) {
      assertThrows(ForgedRowException.class, () -> rows.read(view -> view.get(key(7))));
    }
    assertEquals(1, told.size());
    assertEquals("object 00007 in bucket " + BUCKET, told.getFirst());
    var refusal = ForgedRowException.unbound(RowKeys.object(BUCKET, "00007"));
    assertEquals("no authentication code: object in bucket " + BUCKET, refusal.getMessage());
  }
}
