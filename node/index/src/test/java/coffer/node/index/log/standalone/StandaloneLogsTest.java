package coffer.node.index.log.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.LogApplier;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.Notebook;
import coffer.node.index.log.ProposalException;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.log.TestCluster;
import coffer.node.runtime.DiskAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StandaloneLogsTest {
  @TempDir Path folder;

  /** A state machine in memory, which needs all entries again after a restart. */
  private static final class Recorder implements LogApplier {

    @Override
    public LogPosition installSnapshot(java.io.InputStream from) {
      throw new UnsupportedOperationException();
    }

    final List<String> entries = new CopyOnWriteArrayList<>();
    private volatile LogPosition applied = LogPosition.NONE;
    private final AtomicInteger attempts = new AtomicInteger();
    private volatile boolean broken;
    private volatile boolean unwritable;

    @Override
    public LogPosition durable() {
      return LogPosition.NONE;
    }

    @Override
    public LogPosition applied() {
      return applied;
    }

    @Override
    public void apply(LogPosition at, byte[] entry) {
      if (broken) {
        throw new UncheckedIOException(new IOException("the disk is gone"));
      }
      applied = at;
      if (entry.length > 0) {
        entries.add(new String(entry, StandardCharsets.UTF_8));
      }
    }

    @Override
    public LogPosition persist() {
      attempts.incrementAndGet();
      if (unwritable) {
        throw new UncheckedIOException(new IOException("the disk is gone"));
      }
      return LogPosition.NONE;
    }
  }

  private StandaloneLogs start(LogApplier a, LogApplier b) {
    return StandaloneLogs.open(folder, Map.of("a", a, "b", b), DiskAccess.DIRECT);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static <R> R get(CompletionStage<R> stage) {
    return stage.toCompletableFuture().join();
  }

  @Test
  void entriesAreReplayedInOrderAfterRestart() {
    var texts = IntStream.range(0, 50).mapToObj(Integer::toString).toList();
    var a = new Recorder();
    var b = new Recorder();
    try (var server = start(a, b)) {
      var log = server.replicatedLog("a");
      var term = log.leadership().term();
      texts.forEach(text -> assertTrue(get(log.propose(term, bytes(text))).index() > 0));
      get(log.readBarrier());
      assertEquals(texts, a.entries);
      assertEquals(List.of(), b.entries);
    }
    var again = new Recorder();
    try (var server = start(again, new Recorder())) {
      assertEquals(texts, again.entries);
      assertTrue(server.replicatedLog("a").leadership().leader());
    }
  }

  @Test
  void entryOfOtherTermIsSkipped() {
    var a = new Recorder();
    try (var server = start(a, new Recorder())) {
      var log = server.replicatedLog("a");
      var term = log.leadership().term();
      var thrown =
          assertThrows(CompletionException.class, () -> get(log.propose(term + 1, bytes("early"))));
      assertFalse(assertInstanceOf(ProposalException.class, thrown.getCause()).maybeApplied());
      get(log.propose(term, bytes("right")));
      assertEquals(List.of("right"), a.entries);
    }
  }

  @Test
  void failedEntryStopsAcknowledgements() {
    var a = new Recorder();
    try (var server = start(a, new Recorder())) {
      var log = server.replicatedLog("a");
      var term = log.leadership().term();
      a.broken = true;
      assertThrows(CompletionException.class, () -> get(log.propose(term, bytes("lost"))));
      a.broken = false;
      var refused =
          assertThrows(CompletionException.class, () -> get(log.propose(term, bytes("later"))));
      assertFalse(assertInstanceOf(ProposalException.class, refused.getCause()).maybeApplied());
      assertFalse(log.writable());
      assertEquals(List.of(), a.entries);
    }
    var again = new Recorder();
    try (var server = start(again, new Recorder())) {
      get(server.replicatedLog("a").readBarrier());
      assertEquals(List.of("lost"), again.entries);
    }
  }

  @Test
  void serverStopsDespitePersistFailure() {
    var a = new Recorder();
    var server = start(a, new Recorder());
    var log = server.replicatedLog("a");
    get(log.propose(log.leadership().term(), bytes("kept")));
    a.unwritable = true;
    assertTimeoutPreemptively(Duration.ofSeconds(20), server::close);
    assertEquals(1, a.attempts.get());
    var again = new Recorder();
    try (var later = start(again, new Recorder())) {
      get(later.replicatedLog("a").readBarrier());
      assertEquals(List.of("kept"), again.entries);
    }
  }

  @Test
  void persistFailureDoesNotEndGroup() {
    var a = new Recorder();
    try (var server = start(a, new Recorder())) {
      var log = server.replicatedLog("a");
      var term = log.leadership().term();
      a.unwritable = true;
      for (var i = 0; i < 80; i++) {
        get(log.propose(term, new byte[2 << 20]));
      }
      assertTrue(a.attempts.get() > 0, "no snapshot");
      get(log.propose(term, bytes("later")));
      assertEquals("later", a.entries.getLast());
    }
  }

  @Test
  void incompletelyCreatedGroupIsRecreated() throws IOException {
    start(new Recorder(), new Recorder()).close();
    try (var files = Files.list(folder)) {
      for (var file : files.filter(each -> each.toString().endsWith(".formed")).toList()) {
        Files.delete(file);
      }
    }
    try (var server = start(new Recorder(), new Recorder())) {
      var log = server.replicatedLog("a");
      assertTrue(get(log.propose(log.leadership().term(), bytes("x"))).index() > 0);
    }
  }

  @Test
  void logIsTruncatedBySize() {
    var a = new Notebook();
    try (var server = start(a, new Recorder())) {
      var log = server.replicatedLog("a");
      var term = log.leadership().term();
      for (var i = 0; i < 80; i++) {
        get(log.propose(term, new byte[2 << 20]));
      }
      TestCluster.await("a snapshot", () -> a.durable().index() > 0);
    }
    try (var server = start(a, new Recorder())) {
      var log = server.replicatedLog("a");
      assertTrue(get(log.propose(log.leadership().term(), bytes("x"))).index() > 70);
    }
  }

  @Test
  void tooLongEntriesAreRejected() {
    try (var server = start(new Recorder(), new Recorder())) {
      var log = server.replicatedLog("a");
      var term = log.leadership().term();
      assertTrue(get(log.propose(term, new byte[ReplicatedLog.ENTRY_BYTES_MAX])).index() > 0);
      assertThrows(
          IllegalArgumentException.class,
          () -> log.propose(term, new byte[ReplicatedLog.ENTRY_BYTES_MAX + 1]));
    }
  }
}
