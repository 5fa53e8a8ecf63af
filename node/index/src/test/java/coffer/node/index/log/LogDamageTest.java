package coffer.node.index.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.file.LogFiles;
import coffer.node.index.log.file.LogWatermark;
import coffer.node.index.log.file.SegmentFile;
import coffer.node.index.log.raft.RatisLog;
import coffer.node.index.log.standalone.StandaloneLogs;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.KilledFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.RaftGroupId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of start-up with a damaged or incomplete log. */
final class LogDamageTest {
  private static final List<String> TEXTS =
      IntStream.range(0, 5).mapToObj(number -> "entry-" + number).toList();

  @TempDir Path folder;

  private StandaloneLogs start(Path directory, Notebook memory) {
    return StandaloneLogs.open(directory, Map.of("a", memory), DiskAccess.DIRECT);
  }

  /** Creates the folder of a killed process with {@link #TEXTS} acknowledged. */
  private Path killed() throws IOException {
    var live = folder.resolve("live");
    var copy = folder.resolve("copy");
    try (var server = start(live, new Notebook())) {
      var log = server.replicatedLog("a");
      for (var text : TEXTS) {
        log.propose(log.leadership().term(), text.getBytes(StandardCharsets.UTF_8))
            .toCompletableFuture()
            .join();
      }
      KilledFolder.copy(live, copy);
    }
    return copy;
  }

  private static Path find(Path directory, String prefix) throws IOException {
    try (var files = Files.walk(directory)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith(prefix))
          .findFirst()
          .orElseThrow();
    }
  }

  private static int indexOf(byte[] content, String text) {
    return new String(content, StandardCharsets.ISO_8859_1).indexOf(text);
  }

  @Test
  void acknowledgedEntriesAreReplayed() throws IOException {
    var memory = new Notebook();
    try (var server = start(killed(), memory)) {
      assertTrue(server.replicatedLog("a").leadership().leader());
      assertEquals(TEXTS, memory.texts());
    }
  }

  @Test
  void damagedEntryIsReported() throws IOException {
    var directory = killed();
    var segment = find(directory, "log_inprogress_");
    var content = Files.readAllBytes(segment);
    content[indexOf(content, "entry-2")] ^= 1;
    Files.write(segment, content);
    var refused =
        assertThrows(DamagedLogException.class, () -> start(directory, new Notebook()).close());
    assertTrue(refused.toString().contains(segment.toString()), refused.toString());
  }

  /** To Ratis, both this and the regular end look like the end of the log. */
  @Test
  void truncatedLogIsRejected() throws IOException {
    var directory = killed();
    var segment = find(directory, "log_inprogress_");
    var content = Files.readAllBytes(segment);
    int last = indexOf(content, "entry-4");
    Files.write(segment, Arrays.copyOf(content, last));
    assertThrows(DamagedLogException.class, () -> start(directory, new Notebook()).close());
  }

  @Test
  void incompleteEntryIsTruncated() throws IOException {
    var directory = killed();
    var segment = find(directory, "log_inprogress_");
    var content = Files.readAllBytes(segment);
    // By the entries' lengths, since the last checksum may end in a zero.
    int end = "RaftLog1".length();
    while (content[end] != 0) {
      end += 1 + content[end] + Integer.BYTES;
    }
    // A length of 100 and some bytes, which Ratis treats as damage that prevents the start.
    ByteBuffer.wrap(content).position(end + 8).put(new byte[] {100, 1, 2, 3});
    content[end] = 100;
    Files.write(segment, content);
    var memory = new Notebook();
    try (var server = start(directory, memory)) {
      assertTrue(server.replicatedLog("a").leadership().leader());
      assertEquals(TEXTS, memory.texts());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\0\0\0\0\0\0\0\0\0", "Raft", "RaftLog1d123"})
  void tornFirstWriteOfANewLogIsDroppedUnlessAnEntryWasAcknowledged(String left)
      throws IOException {
    var segment = Files.createDirectory(folder.resolve("current")).resolve("log_inprogress_0");
    Files.writeString(segment, left);
    assertThrows(
        DamagedLogException.class,
        () -> LogFiles.check(folder, LogPosition.NONE, new LogPosition(1, 1)));

    LogFiles.check(folder, LogPosition.NONE, LogPosition.NONE);
    assertEquals(List.of(), SegmentFile.in(segment.getParent()));
  }

  @Test
  void staleTermIsRejected() throws IOException {
    var directory = killed();
    var meta = find(directory, "raft-meta").resolveSibling("raft-meta");
    Files.writeString(meta, Files.readString(meta).replaceAll("term=\\d+", "term=0"));
    assertThrows(DamagedLogException.class, () -> start(directory, new Notebook()).close());
  }

  @Test
  void damagedVotersFileIsReported() throws IOException {
    var directory = killed();
    var voters = find(directory, "raft-meta.conf");
    for (var damaged : List.of(new byte[0], new byte[] {127, 127, 127}, new byte[512])) {
      Files.write(voters, damaged);
      var refused =
          assertThrows(DamagedLogException.class, () -> start(directory, new Notebook()).close());
      assertTrue(refused.toString().contains(voters.toString()), refused.toString());
    }
  }

  @Test
  void watermarkSurvivesLossOfOneSlot() throws IOException {
    var path = folder.resolve("mark");
    try (var mark = LogWatermark.open(path)) {
      mark.acknowledged(new LogPosition(3, 70));
      mark.acknowledged(new LogPosition(3, 71));
    }
    var content = Files.readAllBytes(path);
    content[20] ^= 1;
    Files.write(path, content);
    try (var mark = LogWatermark.open(path)) {
      assertTrue(mark.position().index() >= 70);
    }
    content[530] ^= 1;
    Files.write(path, content);
    assertThrows(DamagedLogException.class, () -> LogWatermark.open(path).close());
  }

  @Test
  @Timeout(value = 20, unit = TimeUnit.SECONDS)
  void unwritableLogRejectsAllEntries() {
    var log = new RatisLog(RaftGroupId.randomId());
    log.changed(new ReplicatedLog.Leadership(true, 1));
    assertTrue(log.writable());
    log.failed(new IOException("the disk is gone"));
    assertFalse(log.writable());
    assertFalse(log.stoppedByFullDisk());
    assertEquals(new ReplicatedLog.Leadership(false, 1), log.leadership());
    log.changed(new ReplicatedLog.Leadership(true, 1));
    assertEquals(new ReplicatedLog.Leadership(false, 1), log.leadership());
    assertThrows(
        CompletionException.class,
        () -> log.propose(1, new byte[] {1}).toCompletableFuture().join());
  }
}
