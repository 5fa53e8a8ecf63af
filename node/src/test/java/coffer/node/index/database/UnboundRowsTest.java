package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.KilledFolder;
import coffer.node.index.log.LogPosition;
import coffer.node.index.row.ForgedRowException;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Tests of rows without a MAC, written by an older release: they get one in the background, and are
 * rejected afterwards.
 */
final class UnboundRowsTest {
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
      assertTrue(rows.bindNext());
      rows.persist();
      assertTrue(rows.bindNext());
      readAll(rows);
      rows.apply(new LogPosition(1, 2), new RowChanges().put(key(0), value(0)).encode());
      left = killed("-killed");
    }
    try (var rows = open(left, false)) {
      readAll(rows);
      int steps = 0;
      while (rows.bindNext()) {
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
      while (rows.bindNext()) {
        readAll(rows);
      }
    }
    change(key(7), value(7));
    // The database itself records that all rows have a MAC.
    try (var rows = open(folder, false)) {
      assertFalse(rows.bindNext());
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
      while (rows.bindNext()) {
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

  @Test
  void errorNamesRow() throws Exception {
    var told = new ArrayList<String>();
    var guard = RowGuard.of(new RowBinding(KEY), true);
    guard.onRefused(row -> told.add(row.toString()));
    writtenByAnOlderRelease();
    try (var rows = open(folder, false)) {
      while (rows.bindNext()) {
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
