package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.pace.Throttle;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scrub of a group's rows. */
final class ScrubbedRowsTest {
  @TempDir Path folder;

  private ListedRows filled() {
    var listed = new ListedRows(folder);
    var random = new Random(1);
    listed.add(IntStream.range(0, 600).mapToObj(number -> ListedRows.id(random)).toList());
    listed.rows.persist();
    return listed;
  }

  /** Each step is made by a new scrub, as after a restart. */
  private static List<String> pass(IndexRows rows) throws InterruptedException {
    var names = new ArrayList<String>();
    var page = new ScrubbedRows(rows).next(Optional.empty());
    while (!page.isEmpty()) {
      page.getFirst().verify(Throttle.NONE);
      names.add(page.getFirst().name());
      page = new ScrubbedRows(rows).next(Optional.of(names.getLast()));
    }
    return names;
  }

  @Test
  void tablesAreReadThenRows() throws InterruptedException {
    try (var listed = filled()) {
      var names = pass(listed.rows);
      int tables = listed.rows.tableFiles().size();
      assertEquals(tables, names.stream().takeWhile(name -> name.endsWith(".sst")).count());
      assertEquals(tables + 3, names.size(), "600 extents and their entries, 512 at a time");
      assertEquals(0, listed.rows.health().damages());
    }
  }

  @Test
  void damagedTableIsFoundAndEndsTheScrub() throws Exception {
    try (var listed = filled()) {
      listed.rows.health().onDamage(damage -> true);
      try (var file = new RandomAccessFile(listed.rows.tableFiles().getFirst().toFile(), "rw")) {
        file.seek(file.length() / 2);
        file.writeLong(0x0123456789abcdefL);
      }
      var scrubbed = new ScrubbedRows(listed.rows);
      for (var table : scrubbed.next(Optional.empty())) {
        table.verify(Throttle.NONE);
      }
      assertTrue(listed.rows.health().damaged());
      assertEquals(Optional.empty(), scrubbed.size());
    }
  }
}
