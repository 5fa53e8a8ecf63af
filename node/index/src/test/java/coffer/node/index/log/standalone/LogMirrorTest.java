package coffer.node.index.log.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.database.IndexRows;
import coffer.node.index.log.raft.RaftFolder;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.DiskAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogMirrorTest {
  @TempDir Path folder;

  private IndexRows rows;
  private StandaloneLog log;

  @BeforeEach
  void open() throws IOException {
    rows = new IndexRows(folder.resolve("rows"));
    log =
        StandaloneLog.open(
            RaftFolder.made(folder.resolve("raft")), "region", rows, DiskAccess.DIRECT);
    Files.createDirectories(new RaftFolder(folder.resolve("mirror")).log(log.id()));
  }

  @AfterEach
  void close() {
    log.close();
    rows.close();
  }

  private LogMirror mirror(Duration patience, LogMirror.Listener listener) throws IOException {
    var mirror = new LogMirror(log, folder.resolve("mirror"), patience, listener);
    mirror.begin();
    return mirror;
  }

  private boolean acknowledges() {
    var entry = new RowChanges().put(RowKeys.keyRing("row"), new byte[1]).encode();
    return !log.propose(1, entry).toCompletableFuture().isCompletedExceptionally();
  }

  @Test
  void mirrorIsGivenUpBeforeTheEntryThatItLacksIsApplied() throws IOException {
    var applied = new ArrayList<Long>();
    var mirror = mirror(Duration.ofMinutes(1), _ -> applied.add(rows.applied().index()));
    assertTrue(acknowledges());
    assertEquals(1, LogExtent.in(folder.resolve("mirror")).values().iterator().next().last());
    mirror.stop();
    assertTrue(acknowledges());
    assertEquals(List.of(1L), applied);
  }

  @Test
  void nothingIsAcknowledgedWhileAFailedMirrorMayPassForCurrent() throws IOException {
    mirror(
            Duration.ofMinutes(1),
            _ -> {
              throw new IOException("no roster");
            })
        .stop();
    assertFalse(acknowledges());
    assertFalse(log.writable());
  }

  @Test
  void mirrorThatHangsIsGivenUpAndTakesNoLaterEntry() throws IOException {
    var reasons = new ArrayList<String>();
    var mirror = mirror(Duration.ofMillis(20), reasons::add);
    mirror.await(new CompletableFuture<>(), System.nanoTime());
    assertEquals(List.of("a write took more than 20 ms"), reasons);
    assertTrue(acknowledges());
    assertEquals(
        Map.of(log.id().getUuid().toString(), new LogExtent(0, 0)),
        LogExtent.in(folder.resolve("mirror")));
    mirror.detach();
  }
}
