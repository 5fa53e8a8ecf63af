package coffer.node.index.log.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KeptLogTest {
  private static final int ENTRY_BYTES = 1_000;

  private final Path raft;
  private final SegmentFolder files;
  private final List<Path> segments = new ArrayList<>();
  private final List<Long> read = new ArrayList<>();

  KeptLogTest(@TempDir Path raft) throws IOException {
    this.raft = raft;
    files = new SegmentFolder(raft, "g");
    for (long index = 1; index <= 8; index++) {
      // The sixth was decided in an earlier term.
      var entry = new RatisEntry(index == 6 ? 1 : 2, new byte[ENTRY_BYTES]);
      segments.add(files.append(new LogPosition(2, index), entry));
    }
  }

  private KeptLog started(long budget) {
    return new KeptLog(raft, "g", budget);
  }

  private void purge(KeptLog log, long index) throws IOException {
    log.beforePurge(index);
    files.purge(index);
  }

  private boolean read(KeptLog log, long after, long upTo) throws IOException {
    return log.read(after, new LogPosition(2, upTo), (at, entry) -> read.add(at.index()));
  }

  @Test
  void holdOutlastsRestartsAndPurges() throws IOException {
    started(Long.MAX_VALUE).hold("n", 2);
    var log = started(Long.MAX_VALUE);
    purge(log, 5);
    assertEquals(3, files.kept());
    assertTrue(read(log, 2, 7));
    assertEquals(List.of(3L, 4L, 5L, 7L), read);
    assertFalse(log.holdIfPresent("other", 1));
    assertTrue(log.holdIfPresent("n", 4));
    assertEquals(1, files.kept());
    log.release("n");
    assertEquals(0, files.kept());
  }

  @Test
  void segmentsAreKeptWhileRatisRenamesTheOpenOne() throws IOException {
    var log = started(Long.MAX_VALUE);
    log.hold("n", 2);
    // Listed, and gone when it is looked at.
    Files.createSymbolicLink(
        segments.getLast().resolveSibling("log_inprogress_9"), raft.resolve("gone"));
    log.beforePurge(5);
    assertEquals(3, files.kept());
  }

  @Test
  void nothingIsKeptWithoutHold() throws IOException {
    var log = started(Long.MAX_VALUE);
    purge(log, 5);
    assertEquals(0, files.kept());
    assertFalse(read(log, 2, 8));
    assertEquals(List.of(), read);
  }

  @Test
  void budgetGivesUpTheNodeFurthestBehind() throws IOException {
    var log = started(4 * ENTRY_BYTES);
    log.hold("far", 1);
    log.hold("near", 4);
    purge(log, 7);
    assertEquals(List.of("near"), log.holders());
    assertEquals(3, files.kept());
  }

  @Test
  void readingStopsAtDamage() throws IOException {
    var bytes = Files.readAllBytes(segments.get(3));
    bytes[ENTRY_BYTES / 2] ^= 1;
    Files.write(segments.get(3), bytes);
    assertFalse(read(started(0), 1, 8));
    assertEquals(List.of(2L, 3L), read);
  }

  @Test
  void readingStopsAtMissingSegment() throws IOException {
    Files.delete(segments.get(2));
    assertFalse(read(started(0), 1, 8));
    assertEquals(List.of(2L), read);
  }

  @Test
  void entriesThatAwaitTheirTruncationAreNotSent() throws IOException {
    for (var committed : List.of(new LogPosition(3, 8), new LogPosition(3, 9))) {
      assertFalse(started(0).read(1, committed, (at, entry) -> read.add(at.index())));
    }
    assertEquals(List.of(), read);
  }

  @Test
  void rewritingTheLogLeavesNoEarlierPayloads() throws IOException {
    var log = started(Long.MAX_VALUE);
    log.hold("n", 1);
    purge(log, 5);
    LogRewrite.run(raft, "g", payload -> payload);
    assertEquals(0, files.kept());
  }
}
