package coffer.node.runtime.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.Folders;
import coffer.node.runtime.machine.Machine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Checkpoint;
import org.rocksdb.FlushOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Damages a real database in every block, and compares what is read with what was written. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class DamagedDatabaseTest {
  private static final int SECTOR = 4096;
  private static final int KEYS = 400;
  private static final Map<String, String> WRITTEN = new TreeMap<>();

  @TempDir private static Path folder;
  private static Path database;

  private static final class Reading implements DamagedDatabase.Visitor {
    final Map<String, String> certain = new TreeMap<>();
    final Set<String> named = new HashSet<>();
    final Map<String, String> gaps = new HashMap<>();

    Reading() throws IOException {
      try (var damaged = new DamagedDatabase(database)) {
        damaged.read(this);
      }
    }

    @Override
    public void row(byte[] key, byte[] value, boolean doubtful) {
      if (doubtful) {
        named.add(text(key));
      } else {
        certain.put(text(key), text(value));
      }
    }

    @Override
    public void lostValue(byte[] key) {
      named.add(text(key));
    }

    @Override
    public void gap(byte[] from, byte[] to) {
      gaps.put(text(from), text(to));
    }

    /** Fails if a row is wrong, has returned, or is missing without a report. */
    int lost(String damage) {
      certain.forEach(
          (key, value) -> assertEquals(WRITTEN.get(key), value, key + " after " + damage));
      for (var key : WRITTEN.keySet()) {
        boolean inGap =
            gaps.entrySet().stream()
                .anyMatch(
                    gap -> gap.getKey().compareTo(key) <= 0 && key.compareTo(gap.getValue()) <= 0);
        assertTrue(
            certain.containsKey(key) || named.contains(key) || inGap, key + " after " + damage);
      }
      return WRITTEN.size() - certain.size();
    }
  }

  /**
   * Makes an old table with a blob file, and a newer one that changes and deletes some of its rows.
   */
  @BeforeAll
  static void write() throws Exception {
    RocksDB.loadLibrary();
    database = folder.resolve("checkpoint");
    try (var cache = new LRUCache(1 << 20);
        var options = new RowOptions(cache, Machine.here());
        var rocks = RocksDB.open(options.options(), folder.resolve("live").toString());
        var flush = new FlushOptions().setWaitForFlush(true);
        var checkpoint = Checkpoint.create(rocks)) {
      for (var round : List.of("first", "again")) {
        for (int number = 0; number < KEYS; number++) {
          put(rocks, number, round.repeat(number % 50 == 1 ? 400 : 40));
        }
        rocks.flush(flush);
      }
      rocks.compactRange();
      for (int number = 0; number < KEYS; number += 4) {
        put(rocks, number, "later".repeat(40));
        rocks.delete(key(number + 2));
        WRITTEN.remove(text(key(number + 2)));
      }
      rocks.flush(flush);
      rocks.deleteRange(key(KEYS - 10), new byte[] {(byte) 0xff});
      IntStream.range(KEYS - 10, KEYS).forEach(number -> WRITTEN.remove(text(key(number))));
      rocks.flush(flush);
      checkpoint.createCheckpoint(database.toString());
    }
  }

  private static void put(RocksDB rocks, int number, String value) throws RocksDBException {
    rocks.put(key(number), value.getBytes(StandardCharsets.ISO_8859_1));
    WRITTEN.put(text(key(number)), value);
  }

  private static byte[] key(int number) {
    return "k%03d".formatted(number).getBytes(StandardCharsets.ISO_8859_1);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private static int lostAfter(Path file, String damage, UnaryOperator<byte[]> change)
      throws IOException {
    var intact = Files.readAllBytes(file);
    Files.write(file, change.apply(intact.clone()));
    try {
      return new Reading().lost(damage + " of " + file.getFileName());
    } finally {
      Files.write(file, intact);
    }
  }

  @Test
  void intactDatabaseIsReadWithoutDoubts() throws IOException {
    var reading = new Reading();
    assertEquals(WRITTEN, reading.certain);
    assertEquals(Map.of(), reading.gaps);
    assertTrue(Folders.list(database).stream().anyMatch(BlobFile::is));
    assertTrue(DamagedDatabase.listsAllTables(database));
  }

  @Test
  void zeroedSectorCostsOnlyTheBlocksThatItTouches() throws IOException {
    for (var file : Folders.list(database)) {
      for (int at = 0; at < Files.size(file); at += SECTOR) {
        int from = at;
        int lost =
            lostAfter(
                file,
                "zeros at " + at,
                bytes -> {
                  Arrays.fill(bytes, from, Math.min(bytes.length, from + SECTOR), (byte) 0);
                  return bytes;
                });
        assertTrue(lost <= 60, lost + " rows lost at " + at + " of " + file);
      }
    }
  }

  @Test
  void flippedBitCostsAtMostOneLongValue() throws IOException {
    for (var file : Folders.list(database)) {
      // A small table consists mostly of metadata, so it gets more flips.
      for (int at = 0; at < Files.size(file); at += Files.size(file) < SECTOR ? 91 : 7001) {
        int position = at;
        int lost =
            lostAfter(
                file,
                "a bit at " + at,
                bytes -> {
                  bytes[position] ^= 4;
                  return bytes;
                });
        assertTrue(
            lost <= (BlobFile.is(file) ? 1 : 0), lost + " rows lost at " + at + " of " + file);
      }
    }
  }

  @Test
  void truncatedFileLosesNothingSilently() throws IOException {
    for (var file : Folders.list(database)) {
      int half = lostAfter(file, "half", bytes -> Arrays.copyOf(bytes, bytes.length / 2));
      int all = lostAfter(file, "all", bytes -> new byte[0]);
      assertTrue(half <= all && (RowFiles.holdsRows(file) || all == 0), file::toString);
    }
  }
}
