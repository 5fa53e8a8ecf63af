package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

final class SavedRowsTest {
  private static final byte[] KIND = {3};

  static {
    RocksDB.loadLibrary();
  }

  /** A row that is passed over here is a blob that no backup has. */
  @Test
  void rowsOfTableAreFoundWhenTheirValuesAreInBlobFiles(@TempDir Path folder) throws Exception {
    try (var options = new Options().setCreateIfMissing(true).setEnableBlobFiles(true);
        var flush = new FlushOptions();
        var rocks = RocksDB.open(options, folder.toString())) {
      for (byte number = 0; number < 100; number++) {
        rocks.put(new byte[] {3, number}, new byte[] {number});
      }
      rocks.flush(flush);
      rocks.delete(new byte[] {3, 0});
      rocks.put(new byte[] {3, 90}, new byte[] {90});
      rocks.put(new byte[] {4, 1}, new byte[] {1});
      rocks.flush(flush);
    }

    assertEquals(2, files(folder, ".blob").size());
    var tables = files(folder, ".sst");
    try (var rows = new SavedRows(folder)) {
      assertEquals(IntStream.range(1, 100).boxed().toList(), values(rows, tables.getFirst()));
      assertEquals(List.of(90), values(rows, tables.getLast()));

      var after = new ArrayList<Integer>();
      rows.forEach(KIND, new byte[] {3, 97}, (key, stored) -> after.add((int) stored[0]));
      assertEquals(List.of(98, 99), after);

      var steps = new ArrayList<Integer>();
      SavedRows.Visitor adding = (key, stored) -> steps.add((int) stored[0]);
      var next = rows.forSomeOf(tables.getFirst(), KIND, new byte[0], 60, adding);
      assertEquals(60, steps.size());
      assertTrue(rows.forSomeOf(tables.getFirst(), KIND, next.orElseThrow(), 60, adding).isEmpty());
      assertEquals(values(rows, tables.getFirst()), steps);
    }
  }

  @Test
  void eachTableYieldsItsLiveKeysWithTheirLatestValues(@TempDir Path folder) throws Exception {
    var random = new Random(1);
    var latest = new TreeMap<Integer, Integer>();
    var written = new ArrayList<TreeSet<Integer>>();
    try (var options = new Options().setCreateIfMissing(true).setDisableAutoCompactions(true);
        var flush = new FlushOptions();
        var rocks = RocksDB.open(options, folder.toString())) {
      for (int changes : List.of(300, 100, 30, 10, 3)) {
        var keys = new TreeSet<Integer>();
        for (int change = 0; change < changes; change++) {
          int key = random.nextInt(128);
          if (random.nextInt(3) == 0) {
            rocks.delete(new byte[] {3, (byte) key});
            latest.remove(key);
            keys.remove(key);
          } else {
            latest.put(key, random.nextInt(128));
            rocks.put(new byte[] {3, (byte) key}, new byte[] {latest.get(key).byteValue()});
            keys.add(key);
          }
        }
        rocks.flush(flush);
        written.add(keys);
      }
    }

    var tables = files(folder, ".sst");
    assertEquals(written.size(), tables.size());
    try (var rows = new SavedRows(folder)) {
      for (int at = 0; at < tables.size(); at++) {
        var expected = written.get(at).stream().filter(latest::containsKey).map(latest::get);
        assertEquals(expected.toList(), values(rows, tables.get(at)));
      }
    }
  }

  @Test
  void damagedValueFailsInsteadOfPassingForDeleted(@TempDir Path folder) throws Exception {
    try (var options = new Options().setCreateIfMissing(true).setEnableBlobFiles(true);
        var flush = new FlushOptions();
        var rocks = RocksDB.open(options, folder.toString())) {
      for (byte number = 0; number < 10; number++) {
        rocks.put(new byte[] {3, number}, new byte[1000]);
      }
      rocks.flush(flush);
    }
    var values = files(folder, ".blob").getFirst();
    var bytes = Files.readAllBytes(values);
    bytes[bytes.length / 2 + 500] ^= 1;
    Files.write(values, bytes);

    try (var rows = new SavedRows(folder)) {
      var table = files(folder, ".sst").getFirst();
      assertThrows(IOException.class, () -> values(rows, table));
    }
  }

  private static List<Integer> values(SavedRows rows, Path table) throws Exception {
    var values = new ArrayList<Integer>();
    rows.forSomeOf(
        table, KIND, new byte[0], Long.MAX_VALUE, (key, stored) -> values.add((int) stored[0]));
    return values;
  }

  private static List<Path> files(Path folder, String ending) throws Exception {
    try (var files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
    }
  }
}
