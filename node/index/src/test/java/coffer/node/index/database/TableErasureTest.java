package coffer.node.index.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.index.log.LogPosition;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.Folders;
import coffer.node.runtime.rocksdb.RowFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values of 100 bytes stay in tables, and those of 2,000 move to blob files. */
@Timeout(60)
final class TableErasureTest {
  @TempDir private Path folder;
  private IndexRows rows;

  @BeforeEach
  void open() {
    rows = new IndexRows(folder.resolve("rows"));
  }

  @AfterEach
  void close() {
    rows.close();
  }

  private static byte[] value(String word, int bytes) {
    return word.repeat(bytes / word.length()).getBytes(ISO_8859_1);
  }

  private void apply(RowChanges changes) {
    rows.apply(new LogPosition(1, rows.applied().index() + 1), changes.encode());
  }

  private TableErasure erasure() {
    return rows.erasure(
        (cause, condition) -> {
          while (!condition.holds()) {
            assertFalse(Thread.currentThread().isInterrupted(), cause);
            LockSupport.parkNanos(1_000_000);
          }
        });
  }

  private List<String> endingsOfFilesWith(String word) throws IOException {
    var endings = new ArrayList<String>();
    for (var file : Folders.list(rows.directory())) {
      if (Files.readString(file, ISO_8859_1).contains(word)) {
        endings.add(file.toString().replaceAll(".*\\.", ""));
      }
    }
    return endings;
  }

  @ParameterizedTest
  @CsvSource({"100, sst, false", "2000, blob, false", "100, sst, true", "2000, blob, true"})
  void earlierValuesLeaveAllFilesAndOthersStay(int bytes, String ending, boolean all)
      throws Exception {
    apply(
        new RowChanges()
            .put(RowKeys.keyRing("a"), value("DELETED", bytes))
            .put(RowKeys.keyRing("b"), value("REPLACED", bytes))
            .put(RowKeys.keyRing("c"), value("KEPT", bytes)));
    erasure().eraseAll();
    rows.checkpoint(folder.resolve("checkpoint"));
    apply(
        new RowChanges()
            .delete(RowKeys.keyRing("a"))
            .put(RowKeys.keyRing("b"), value("NEW", bytes)));
    rows.persist();
    assertEquals(List.of(ending), endingsOfFilesWith("DELETED"));

    if (all) {
      erasure().eraseAll();
    } else {
      erasure().erase(RowKeys.KEY_RING);
    }

    assertEquals(List.of(), endingsOfFilesWith("DELETED"));
    assertEquals(List.of(), endingsOfFilesWith("REPLACED"));
    for (var file : rows.tableFiles()) {
      RowFiles.verify(file);
    }
    close();
    open();
    assertArrayEquals(value("NEW", bytes), read(rows, "b"));
    assertArrayEquals(value("KEPT", bytes), read(rows, "c"));
    try (var checkpoint = new IndexRows(folder.resolve("checkpoint"))) {
      assertArrayEquals(value("DELETED", bytes), read(checkpoint, "a"));
    }
  }

  private static byte[] read(IndexRows from, String id) {
    return from.read(view -> view.get(RowKeys.keyRing(id))).orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void blobFileOfACancelledCompactionIsDeletedToo(boolean all) throws Exception {
    apply(new RowChanges().put(RowKeys.keyRing("a"), value("KEPT", 2000)));
    rows.persist();
    Files.write(rows.directory().resolve("000001.blob"), value("DELETED", 2000));

    if (all) {
      erasure().eraseAll();
    } else {
      erasure().erase(RowKeys.KEY_RING);
    }

    assertEquals(List.of(), endingsOfFilesWith("DELETED"));
    assertArrayEquals(value("KEPT", 2000), read(rows, "a"));
  }

  @Test
  void tableThatALookupHeldDuringTheCompactionIsDeletedToo() throws Exception {
    var large = RowKeys.keyRing("large");
    apply(new RowChanges().put(large, value("KEPT", 4 << 20)));
    var ended = new AtomicBoolean();
    try (var readers = Executors.newFixedThreadPool(2)) {
      for (int reader = 0; reader < 2; reader++) {
        readers.execute(
            () -> {
              while (!ended.get()) {
                read(rows, "large");
              }
            });
      }
      try {
        for (int round = 0; round < 20; round++) {
          apply(new RowChanges().put(RowKeys.keyRing("a"), value("DELETED", 100)));
          rows.persist();
          apply(new RowChanges().delete(RowKeys.keyRing("a")));
          erasure().erase(RowKeys.KEY_RING);
        }
      } finally {
        ended.set(true);
      }
    }
    assertEquals(List.of(), endingsOfFilesWith("DELETED"));
  }

  @Test
  void readerOfADeletedValueHoldsTheErasureUp() {
    apply(new RowChanges().put(RowKeys.keyRing("a"), value("DELETED", 100)));
    var impatient =
        rows.erasure(
            (cause, condition) -> {
              if (!condition.holds()) {
                throw new IOException(cause);
              }
            });
    var refusal =
        rows.read(
            _ -> {
              apply(new RowChanges().delete(RowKeys.keyRing("a")));
              return assertThrows(IOException.class, () -> impatient.erase(RowKeys.KEY_RING));
            });
    assertEquals("a long read of the index", refusal.getMessage());
  }

  @Test
  void filesOfAnotherReplicaDoNotCountAsErased() throws IOException {
    apply(new RowChanges().put(RowKeys.keyRing("a"), value("KEPT", 100)));
    var begun = erasure();
    begun.setMark(new TableErasure.Mark(3, 1));
    assertEquals(new TableErasure.Mark(3, 1), erasure().mark());

    rows.checkpoint(folder.resolve("other"));
    rows.adopt(folder.resolve("other"), rows.applied());

    assertThrows(IOException.class, () -> begun.setMark(new TableErasure.Mark(4, 1)));
    assertEquals(new TableErasure.Mark(0, 0), erasure().mark());
  }
}
