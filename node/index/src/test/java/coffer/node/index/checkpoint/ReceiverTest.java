package coffer.node.index.checkpoint;

import static coffer.node.index.checkpoint.TestNode.ENTRY_BYTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.database.StoppedRows;
import coffer.node.index.log.TestCluster;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.Folders;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

final class ReceiverTest {
  private static final int ENTRIES = 12;
  private static final long INDEX_BYTES = (long) ENTRIES * ENTRY_BYTES;

  private final TestNode source;
  private final TestNode other;
  private final TestNode behind;

  ReceiverTest(@TempDir Path folder) throws IOException {
    source = new TestNode(folder.resolve("source"));
    other = new TestNode(folder.resolve("other"));
    behind = new TestNode(folder.resolve("behind"));
    behind.knows(source);
    behind.write(1);
    source.write(ENTRIES);
  }

  @AfterEach
  void close() {
    List.of(source, other, behind).forEach(TestNode::close);
  }

  private void assertCatchesUpWith(TestNode node) throws IOException {
    assertTrue(behind.catchUp());
    assertEquals(SomeRows.digest(node.rows), SomeRows.digest(behind.rows));
    assertEquals(Optional.empty(), behind.receiver.installation());
  }

  /** Returns the failure. */
  private String assertRowsStay() throws IOException {
    var before = SomeRows.digest(behind.rows);
    var failure = assertThrows(IOException.class, behind::catchUp);
    assertEquals(before, SomeRows.digest(behind.rows));
    return failure.toString();
  }

  private void breakAfter(long bytes) throws IOException {
    source.breaksAt = source.sent + bytes;
    assertRowsStay();
    source.breaksAt = Long.MAX_VALUE;
  }

  /** With the piece that each break cuts short, and what a database has beside its rows. */
  private void assertSentAbout(long entries, int breaks) {
    long limit = entries * ENTRY_BYTES * 21 / 20 + (long) breaks * FilePieces.PIECE_BYTES;
    assertTrue(source.sent < limit, source.sent + " bytes were sent");
  }

  private static Path largest(Path folder) throws IOException {
    return Folders.list(folder).stream()
        .max(Comparator.comparingLong(file -> file.toFile().length()))
        .orElseThrow();
  }

  private static void flipByte(Path path) throws IOException {
    try (var file = new RandomAccessFile(path.toFile(), "rw")) {
      file.seek(file.length() / 2);
      int was = file.read();
      file.seek(file.length() / 2);
      file.write(was ^ 1);
    }
  }

  private static void write(TestNode node, int entries) {
    try {
      node.write(entries);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void nothingIsSentTwiceThoughBothSidesRestart() throws IOException {
    breakAfter(INDEX_BYTES / 3);
    source.write(3);
    behind.restart();
    breakAfter(INDEX_BYTES / 3);
    source.restart();
    source.write(3);
    assertCatchesUpWith(source);
    assertSentAbout(ENTRIES + 6, 2);
  }

  @Test
  void replicaThatFallsBehindAgainNeedsOnlyEntries() throws IOException {
    assertCatchesUpWith(source);
    source.write(4);
    behind.receiver.renew();
    source.beforeAnswer = request -> assertEquals(new Request.Entries(ENTRIES), request);
    assertCatchesUpWith(source);
  }

  @Test
  void nothingIsKeptOnceTheReplicaHasCaughtUp() throws IOException {
    breakAfter(INDEX_BYTES / 2);
    source.write(3);
    assertCatchesUpWith(source);
    assertTrue(source.log.kept() > 0);
    behind.receiver.renew();
    assertEquals(0, source.log.kept());
    assertEquals(List.of(), Folders.list(source.folder.resolve("index/transfer/outgoing")));
    assertEquals(List.of(), Folders.list(behind.folder.resolve("index/transfer")));
  }

  /** The source's own purges say nothing about the leader's. */
  @Test
  void logIsKeptUntilTheReplicaIsNearItsEnd() throws IOException {
    assertCatchesUpWith(source);
    writeWithoutPurge(TestNode.NEAR_ENTRIES + 1);
    behind.receiver.renew();

    source.write(3);
    source.beforeAnswer = request -> assertEquals(Request.Entries.class, request.getClass());
    assertCatchesUpWith(source);
  }

  @ParameterizedTest
  @ValueSource(ints = {TestNode.NEAR_ENTRIES, 12})
  void entriesAreFetchedWhileTheRoundsAreLongAndGetShorter(int third) throws IOException {
    assertCatchesUpWith(source);
    var written = new ArrayDeque<>(List.of(20, 10, third, 1));
    source.beforeAnswer = request -> writeWithoutPurge(written.remove());

    assertCatchesUpWith(source);

    assertEquals(List.of(1), List.copyOf(written));
  }

  private void writeWithoutPurge(int entries) {
    try {
      for (int left = entries; left > 0; left--) {
        source.write(SomeRows.changes(new Random(source.rows.applied().index()), 1, 16));
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Test
  void nothingIsKeptForSilentReplica() throws IOException {
    breakAfter(INDEX_BYTES / 2);
    source.write(3);
    source.now = source.now.plus(Sender.LEASE);
    behind.receiver.renew();
    source.now = source.now.plus(Sender.LEASE);
    source.sender.sweep();
    assertEquals(2, source.log.kept());
    source.now = source.now.plusSeconds(1);
    source.sender.sweep();
    assertEquals(0, source.log.kept());
    assertEquals(List.of(), Folders.list(source.folder.resolve("index/transfer/outgoing")));
  }

  @Test
  void checkpointGoesWhenItsOwnFilesTakeTooMuchRoom() throws Exception {
    breakAfter(INDEX_BYTES / 2);
    var kept = source.folder.resolve("index/transfer/outgoing/caller");
    source.freeBytes = INDEX_BYTES;
    source.sender.sweep();
    assertFalse(Folders.list(kept).isEmpty(), "its files are still those of the rows");
    source.write(1);
    source.rows.close();
    try (var options = new Options();
        var rocks = RocksDB.open(options, source.rows.directory().toString())) {
      rocks.compactRange();
    }
    source.restart();
    source.sender.sweep();
    assertEquals(List.of(), Folders.list(kept));
    assertCatchesUpWith(source);
  }

  @Test
  void beyondTheBudgetOnlyNewFilesAreFetched() throws IOException {
    source.keptLogBytes = ENTRY_BYTES;
    source.restart();
    source.beforeAnswer =
        request -> {
          if (request instanceof Request.File && source.rows.applied().index() == ENTRIES) {
            write(source, 4);
          }
        };
    assertCatchesUpWith(source);
    assertEquals(0, source.log.kept());
    assertSentAbout(ENTRIES + 4, 0);
  }

  @Test
  void spoiledBeginningOfFileIsFetchedAgain() throws IOException {
    breakAfter(INDEX_BYTES / 2);
    flipByte(largest(behind.folder.resolve("index/transfer/incoming")));
    assertTrue(assertRowsStay().contains("checksum mismatch"));
    assertCatchesUpWith(source);
  }

  @Test
  void sourceIsWaitedForUntilThatCostsMoreThanAnother() throws IOException {
    int more = (int) (Receiver.WORTH_WAITING_BYTES / ENTRY_BYTES);
    source.write(more);
    other.write(ENTRIES + more);
    source.breaksAt = Receiver.WORTH_WAITING_BYTES + 2 * ENTRY_BYTES;
    assertRowsStay();
    var shown = behind.receiver.installation().orElseThrow();
    assertEquals(Installation.Step.FILES, shown.step());
    assertTrue(shown.receivedBytes() >= Receiver.WORTH_WAITING_BYTES);
    assertTrue(shown.receivedBytes() < shown.totalBytes());
    // The other one leads now.
    behind.knows(other, source);
    behind.restart();
    assertRowsStay();
    assertEquals(0, other.sent);
    behind.now = behind.now.plus(Duration.ofMinutes(1));
    assertCatchesUpWith(other);
  }

  @Test
  void interruptEndsTheWaitForSilentSource() {
    var receiving = Thread.currentThread();
    source.beforeAnswer =
        request -> {
          receiving.interrupt();
          while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
          }
        };
    assertThrows(InterruptedIOException.class, behind::catchUp);
    assertTrue(Thread.interrupted());
  }

  @Test
  void lackOfRoomIsSaidBeforeAnyFileIsFetched() throws IOException {
    behind.freeBytes = INDEX_BYTES;
    assertTrue(assertRowsStay().matches(".*not enough space .* has 3 MiB free, and needs 7 MiB"));
    assertTrue(source.sent < 1_000);
    behind.freeBytes = 3 * INDEX_BYTES;
    assertCatchesUpWith(source);
  }

  @Test
  void damagedTableIsRefusedAndItsNodeLearnsOfIt() throws IOException {
    flipByte(largest(source.rows.directory()));
    assertTrue(assertRowsStay().contains("the rows of node source are damaged"));
    TestCluster.await("the source's own check", () -> source.rows.health().damages() > 0);
    other.write(ENTRIES);
    behind.knows(source, other);
    assertCatchesUpWith(other);
  }

  /** Moves the rows of the replica that is behind to the root key 2. */
  private void rotate() throws IOException {
    behind.rows.close();
    behind.keys = SomeRows.keys(2, 1);
    try (var rows = new StoppedRows(behind.rows.directory())) {
      rows.rebind(behind.keys.bindings().get(1), behind.keys.bindings().getFirst(), done -> {});
    }
    behind.restart();
  }

  @Test
  void rowsUnderAnEarlierKeyGetThePresentOne() throws IOException {
    rotate();
    assertCatchesUpWith(source);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void forgedRowIsNotAuthenticatedByTheRotation(int key) throws Exception {
    rotate();
    forge(key);
    assertTrue(assertRowsStay().contains("the rows of node source are damaged"));
  }

  @Test
  void earlierKeyForgesNothingThroughRotatedNode() throws IOException, RocksDBException {
    rotate();
    source.rows.close();
    source.keys = behind.keys;
    try (var rows = new StoppedRows(source.rows.directory())) {
      rows.rebind(source.keys.bindings().get(1), source.keys.bindings().getFirst(), done -> {});
    }
    forge(1);
    assertTrue(assertRowsStay().contains("the rows of node source are damaged"));
  }

  /** Adds a row to the source's files, with a code under a key, or none for 0. */
  private void forge(int key) throws RocksDBException {
    var name = RowKeys.kind(RowKeys.TOKEN);
    byte[] value = {1};
    source.rows.close();
    try (var options = new Options();
        var rocks = RocksDB.open(options, source.rows.directory().toString())) {
      rocks.put(
          name, key == 0 ? value : SomeRows.keys(key).bindings().getFirst().bind(name, value));
    }
    source.restart();
  }

  @Test
  void nodeWhoseKeyIsUnknownSendsNoFiles() throws IOException {
    rotate();
    other.knows(behind);
    assertFalse(other.catchUp());
    assertEquals(0, behind.sent);
  }

  @Test
  void nodeWithRowsThatLackCodesSendsNoFiles() throws IOException {
    source.keys = new RowKeyring(source.keys.bindings(), () -> false);
    source.restart();
    assertFalse(behind.catchUp());
  }

  @Test
  void releaseThatCannotDecryptRowsIsOfferedNoFiles() throws IOException {
    var inClear = source.keys.accepted().getLast();
    assertTrue(inClear.startsWith("b1"), inClear);
    var answer = new ByteArrayOutputStream();
    source.sender.answer("earlier", new Request.Checkpoint(0, List.of(inClear)), answer);
    assertEquals(0, answer.size());
  }

  @Test
  void logIsReleasedByReplicaThatGotItsRowsInAnotherWay() throws IOException {
    source.keys = new RowKeyring(source.keys.bindings(), () -> false);
    source.restart();
    assertFalse(behind.catchUp());
    source.write(3);
    behind.receiver.renew();
    assertTrue(source.log.kept() > 0);

    behind.write(ENTRIES + 2);
    behind.restart();
    behind.receiver.renew();
    assertEquals(0, source.log.kept());
    long sent = source.sent;
    behind.receiver.renew();
    assertEquals(sent, source.sent, "the source is told once");
  }

  @Test
  void nodeWithoutFilesIsAskedForStreamUnlessAnotherNodeSendsFiles() throws IOException {
    source.sendsNoFiles = true;
    assertFalse(behind.catchUp());
    other.write(ENTRIES);
    behind.knows(source, other);
    assertCatchesUpWith(other);
  }

  @Test
  void replacementGivesUpSourceThatStaysBehind() throws IOException {
    int more = (int) (Receiver.WORTH_WAITING_BYTES / ENTRY_BYTES);
    source.write(more - ENTRIES);
    behind.write(more);
    other.write(more + 1);
    behind.knows(source, other);
    assertThrows(IOException.class, () -> behind.receiver.replace(Optional.empty()));
    behind.now = behind.now.plus(Duration.ofMinutes(1));
    assertTrue(behind.receiver.replace(Optional.empty()));
    assertEquals(SomeRows.digest(other.rows), SomeRows.digest(behind.rows));
  }

  @Test
  void replacementOvertakesRowsThatWentOnMeanwhile() throws IOException {
    behind.write(ENTRIES - 1);
    source.beforeAnswer =
        request -> {
          if (request instanceof Request.File && source.rows.applied().index() == ENTRIES) {
            write(source, 3);
            write(behind, 3);
          }
        };
    flipByte(largest(behind.rows.directory()));
    assertTrue(behind.receiver.replace(Optional.empty()));
    assertEquals(SomeRows.digest(source.rows), SomeRows.digest(behind.rows));
  }
}
