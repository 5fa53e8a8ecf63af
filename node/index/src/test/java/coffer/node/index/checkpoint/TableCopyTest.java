package coffer.node.index.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.database.IndexRows;
import coffer.node.index.log.LogPosition;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.Folders;
import coffer.node.runtime.rocksdb.RowFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TableCopyTest {
  private static final TableCopy COPY = new TableCopy(false, () -> {});

  @TempDir Path folder;

  @BeforeEach
  void makeTwoCheckpoints() throws IOException {
    try (var rows = new IndexRows(folder.resolve("rows"))) {
      for (int entry = 1; entry <= 2; entry++) {
        var changes = new RowChanges().put(RowKeys.keyRing("row" + entry), new byte[100]);
        rows.apply(new LogPosition(1, entry), changes.encode());
        rows.checkpoint(checkpoint(entry));
      }
    }
    COPY.run(checkpoint(1), mirror());
  }

  private Path checkpoint(int entry) {
    return folder.resolve("checkpoint" + entry);
  }

  private Path mirror() {
    return folder.resolve("mirror");
  }

  private long reached() {
    try (var rows = new IndexRows(mirror())) {
      return rows.durable().index();
    }
  }

  private Path firstTable() throws IOException {
    return Folders.list(mirror()).stream().filter(RowFiles::holdsRows).findFirst().orElseThrow();
  }

  @Test
  void tablesThatTheMirrorHasAreNotCopiedAgain() throws IOException {
    var kept = Files.createLink(folder.resolve("kept"), firstTable());
    COPY.run(checkpoint(2), mirror());
    assertTrue(Files.isSameFile(kept, firstTable()));
    assertEquals(2, reached());
  }

  @Test
  void verificationReplacesATableThatHasRotted() throws IOException {
    var table = firstTable();
    var time = Files.getLastModifiedTime(table);
    var bytes = Files.readAllBytes(table);
    bytes[5] ^= 1;
    Files.setLastModifiedTime(Files.write(table, bytes), time);
    assertFalse(RowFiles.isIntact(table));
    new TableCopy(true, () -> {}).run(checkpoint(2), mirror());
    assertTrue(RowFiles.isIntact(table));
  }

  @Test
  void damagedManifestIsNotPassedOn() throws IOException {
    var manifest =
        checkpoint(2).resolve(Files.readString(checkpoint(2).resolve("CURRENT")).strip());
    var bytes = Files.readAllBytes(manifest);
    bytes[bytes.length / 2] ^= 1;
    Files.write(manifest, bytes);

    assertThrows(TableCopy.SourceException.class, () -> COPY.run(checkpoint(2), mirror()));
    assertEquals(1, reached());
  }

  @Test
  void copyThatEndsAtAnyStepLeavesTheDatabaseBefore() throws IOException {
    for (int steps = 0; ; steps++) {
      var left = new AtomicInteger(steps);
      TableCopy.Step crash =
          () -> {
            if (left.getAndDecrement() == 0) {
              throw new IOException("killed");
            }
          };
      try {
        new TableCopy(false, crash).run(checkpoint(2), mirror());
        assertTrue(steps > 2);
        break;
      } catch (IOException killed) {
        assertEquals(1, reached());
      }
    }
    assertEquals(2, reached());
  }
}
