package coffer.node.importer.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VersionTableTest {
  @TempDir Path folder;

  @Test
  void keysStayTextAndARunThatFailsKeepsTheLastTable() throws IOException {
    var file = folder.resolve("ids.csv");
    try (var table = VersionTable.open(Optional.of(file))) {
      table.add("b", "=1,\"\n", "-old", "new");
      table.add("b", "plain", "null", "null");
      table.commit();
    }
    try (var table = VersionTable.open(Optional.of(file))) {
      table.add("b", "other", "old", "new");
    }
    assertEquals(
        List.of("bucket,key,old_version_id,new_version_id", "b,%3D1%2C%22%0A,%2Dold,new"),
        Files.readAllLines(file));
    assertFalse(Files.exists(folder.resolve("ids.csv.partial")));
  }
}
