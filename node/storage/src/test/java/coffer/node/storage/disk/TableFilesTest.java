package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

final class TableFilesTest {
  @TempDir private Path folder;

  @BeforeAll
  static void load() {
    RocksDB.loadLibrary();
  }

  @Test
  void probeFileIsDeleted() throws IOException {
    TableFiles.supportsDirectWrites(folder);
    try (var left = Files.list(folder)) {
      assertEquals(List.of(), left.toList());
    }
  }

  @Test
  void fallsBackToPageCacheWithoutDirectWrites() {
    // No file can be created there, which simulates an unsupported option.
    var refusing = folder.resolve("absent");
    assertFalse(TableFiles.supportsDirectWrites(refusing));
    try (var options = TableFiles.large(refusing)) {
      assertFalse(options.useDirectWrites());
      assertTrue(options.bytesPerSync() > 0);
    }
  }
}
