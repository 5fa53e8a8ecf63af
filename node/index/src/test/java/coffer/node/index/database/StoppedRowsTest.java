package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.DamagedLogException;
import coffer.node.index.row.ForgedRowException;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.rocksdb.BlobFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The move of a stopped node's rows to the codes of another key. */
final class StoppedRowsTest {
  private static final int ROWS = 100_002;
  private static final byte[] VALUE = {1, 2, 3};
  private static final byte[] SECRET = RowKeys.keyRing("secret");
  private static final byte[] EARLIER =
      "an earlier secret".repeat(100).getBytes(StandardCharsets.US_ASCII);

  private static RowBinding binding(String letter) {
    return new RowBinding(letter.repeat(RowBinding.KEY_BYTES).getBytes(StandardCharsets.US_ASCII));
  }

  @Test
  void allPagesAreReboundAndAForgedRowStaysForged(@TempDir Path folder) throws Exception {
    var old = binding("o");
    var next = binding("n");
    var forged = RowKeys.keyRing("forged");
    var seen = new ArrayList<Long>();
    try (var cache = new RowCache(1 << 20)) {
      try (var database = RowDatabase.open(folder, cache.blocks)) {
        for (int number = 0; number < ROWS; number++) {
          var key = RowKeys.bucket("b" + number);
          database.rocks.put(key, old.bind(key, VALUE));
        }
        database.rocks.put(forged, binding("x").bind(forged, VALUE));
      }

      try (var rows = new StoppedRows(folder)) {
        rows.rebind(old, next, seen::add);
        assertThrows(
            DamagedLogException.class,
            () -> rows.replace(RowKeys.KEY_RING, next, (key, value) -> value));
      }

      assertEquals(List.of(100_000L, ROWS + 1L), seen);
      try (var database = RowDatabase.open(folder, cache.blocks)) {
        for (int number = 0; number < ROWS; number++) {
          var key = RowKeys.bucket("b" + number);
          assertArrayEquals(VALUE, next.open(key, database.rocks.get(key)));
        }
        assertThrows(ForgedRowException.class, () -> next.open(forged, database.rocks.get(forged)));
      }
    }
  }

  @Test
  void replacedSecretLeavesNoTraceInBlobFiles(@TempDir Path folder) throws Exception {
    var file = blobFileWithSecret(folder);
    assertTrue(hasSecret(file));

    replaceSecret(folder);

    assertFalse(hasSecret(file));
  }

  @Test
  void erasureSparesOtherHardLinks(@TempDir Path folder) throws Exception {
    var index = folder.resolve("index");
    var file = blobFileWithSecret(index);
    var link = Files.createLink(folder.resolve("link"), file);
    var before = Files.readAllBytes(link);

    replaceSecret(index);

    assertFalse(hasSecret(file));
    assertArrayEquals(before, Files.readAllBytes(link));
  }

  private static void replaceSecret(Path folder) throws Exception {
    try (var rows = new StoppedRows(folder)) {
      rows.replace(
          RowKeys.KEY_RING,
          binding("o"),
          (key, value) -> Arrays.equals(key, SECRET) ? VALUE : value);
      rows.verify();
    }
  }

  private static boolean hasSecret(Path file) throws Exception {
    var stored = new String(binding("o").bind(SECRET, EARLIER), StandardCharsets.ISO_8859_1);
    return Files.readString(file, StandardCharsets.ISO_8859_1).contains(stored.substring(100, 120));
  }

  @Test
  void damagedBlobFileIsFound(@TempDir Path folder) throws Exception {
    var file = blobFileWithSecret(folder);
    var content = Files.readAllBytes(file);
    content[content.length / 2] ^= 1;
    Files.write(file, content);

    try (var rows = new StoppedRows(folder)) {
      assertThrows(DamagedLogException.class, rows::verify);
    }
  }

  /** A second long value keeps the file alive; two tables overlap, or they would only be moved. */
  private static Path blobFileWithSecret(Path folder) throws Exception {
    var other = RowKeys.keyRing("other");
    try (var cache = new RowCache(1 << 20);
        var database = RowDatabase.open(folder, cache.blocks)) {
      for (int table = 0; table < 2; table++) {
        database.rocks.put(SECRET, binding("o").bind(SECRET, EARLIER));
        database.rocks.put(other, binding("o").bind(other, new byte[2000]));
        database.flush();
      }
      database.rocks.compactRange();
      return database.tableFiles().stream().filter(BlobFile::is).findFirst().orElseThrow();
    }
  }
}
