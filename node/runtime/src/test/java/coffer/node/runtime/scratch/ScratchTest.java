package coffer.node.runtime.scratch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScratchTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void tablesAreSortedAndApart() throws Exception {
    try (var scratch = Scratch.in(folder)) {
      var one = scratch.table();
      var other = scratch.table();
      List.of("b/2", "a", "b/1", "c").forEach(key -> one.put(key, key.length()));
      assertTrue(other.add("b/3"));
      assertFalse(other.add("b/3"));
      assertFalse(one.contains("b/3"));

      var found = new ArrayList<String>();
      one.forEach("b/", (key, value) -> found.add(key + "=" + value));
      one.forEach("c", (key, value) -> found.add(key + "=" + value));
      assertEquals(List.of("b/1=3", "b/2=3", "c=1"), found);
    }
  }

  @Test
  void folderOfKilledProcessGoesAndThatOfRunningCommandStays() throws Exception {
    var killed = Files.createDirectory(folder.resolve("coffer-scratch-killed"));
    Files.createFile(killed.resolve("lock"));
    Files.createFile(Files.createDirectory(killed.resolve("tables")).resolve("000004.sst"));
    var foreign = Files.createDirectory(folder.resolve("other"));
    Files.createFile(foreign.resolve("lock"));

    try (var first = Scratch.in(folder);
        var second = Scratch.in(folder)) {
      assertFalse(Files.exists(killed));
      assertTrue(Files.exists(first.folder()) && Files.exists(second.folder()));
    }

    try (var left = Files.list(folder)) {
      assertEquals(List.of(foreign), left.toList());
    }
  }
}
