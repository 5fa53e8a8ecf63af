package coffer.node.index.log;

import static coffer.node.index.log.TestCluster.await;
import static coffer.node.index.log.TestCluster.awaitTexts;
import static coffer.node.index.log.TestCluster.change;
import static coffer.node.index.log.TestCluster.join;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.TestCluster.Member;
import coffer.node.index.log.file.LogSegment;
import coffer.node.index.log.file.SegmentFile;
import coffer.node.index.log.raft.RaftFolder;
import coffer.node.runtime.Folders;
import coffer.node.runtime.KilledFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests with several voters over mutual TLS. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
@Tag("slow")
final class RatisClusterTest {
  @TempDir private Path folder;

  @Test
  void readBarrierNeedsNoLogEntry() {
    try (var cluster = new TestCluster(folder)) {
      var a = cluster.formed("a", "b", "c").getFirst();
      long before = a.propose("before").index();
      for (int reads = 1; reads <= 20; reads++) {
        join(a.log().readBarrier());
      }
      assertTrue(cluster.termsAsked.get() >= 20, cluster.termsAsked.toString());
      assertEquals(before + 1, a.propose("after").index());
      join(a.log().spread());
      assertEquals(before + 3, a.propose("behind the entry that tells all").index());
    }
  }

  @Test
  void readBarrierNeedsOnlyQuorum() {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b", "c");
      var a = voters.getFirst();
      a.propose("before");
      var word = voters.get(1).log().voterTerm().orElseThrow();
      assertEquals(voters.get(1).id(), word.voter());
      cluster.termsAsked.set(0);
      join(a.log().readBarrier(word));
      assertEquals(0, cluster.termsAsked.get());
      for (var nothing :
          List.of(
              new VoterTerm(word.voter(), word.term() - 1),
              new VoterTerm("stranger", word.term()),
              new VoterTerm(a.id(), word.term()))) {
        cluster.termsAsked.set(0);
        join(a.log().readBarrier(nothing));
        assertTrue(cluster.termsAsked.get() > 0, nothing.toString());
      }
      assertThrows(ProposalException.class, () -> join(voters.get(2).log().readBarrier(word)));
    }
  }

  @Test
  void newLeaderIsElectedAfterFailure() {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b", "c");
      var first = voters.getFirst();
      first.propose("before");
      var start = System.nanoTime();
      var stopping = Thread.startVirtualThread(first::stop);
      await("gone", () -> !first.runs());
      var next = cluster.awaitLeader();
      next.propose("after");
      var millis = (System.nanoTime() - start) / 1_000_000;
      System.out.println("a new leader after " + millis + " ms");
      assertTrue(millis < 3_000, millis + " ms");
      await("stopped", () -> !stopping.isAlive());
      first.start();
      awaitTexts(List.of("before", "after"), voters.toArray(Member[]::new));
      assertFalse(first.leads());
    }
  }

  @Test
  void followerFromASnapshotCatchesUpWithoutAnElection() throws IOException {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b", "c");
      var a = voters.getFirst();
      var c = voters.getLast();
      a.propose("before");
      awaitTexts(List.of("before"), c);
      KilledFolder.copy(c.directory, folder.resolve("snapshot"));
      var lost = List.of("1", "2", "3", "4");
      lost.forEach(a::propose);
      awaitTexts(a.notebook.texts(), c);
      var leadership = a.log().leadership();
      c.stop();
      Folders.delete(c.directory);
      Files.move(folder.resolve("snapshot"), c.directory);
      c.notebook = new Notebook();
      awaitTexts(a.notebook.texts(), c.start());
      assertEquals(leadership, a.log().leadership());
    }
  }

  @Test
  void acknowledgedEntriesAreAppliedWithoutALeader() {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b");
      var a = voters.getFirst();
      a.propose("acknowledged");
      TestCluster.stop(voters);
      a.notebook = new Notebook();
      assertEquals(List.of("acknowledged"), a.start().notebook.texts());
    }
  }

  @Test
  void leaderWithFullDiskStepsDownAndRecovers() {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b", "c");
      var first = voters.getFirst();
      first.propose("before");
      first.notebook.full = true;
      assertThrows(ProposalException.class, () -> first.propose("without room"));
      assertTrue(first.log().stoppedByFullDisk());
      await("another leads", () -> voters.stream().anyMatch(one -> one != first && one.leads()));
      cluster.awaitLeader().propose("after");
      first.stop();
      first.notebook.full = false;
      first.start();
      // All nodes had received it; only the leader could not apply it.
      awaitTexts(List.of("before", "without room", "after"), voters.toArray(Member[]::new));
      assertFalse(first.log().stoppedByFullDisk());
    }
  }

  /** The folders of standalone nodes as written by older versions. */
  @Test
  void standaloneNodeContinuesRatisLog() {
    try (var cluster = new TestCluster(folder)) {
      var a = cluster.founder("a").start();
      a.propose("by Ratis");
      a.stop();
      a.notebook = new Notebook();
      a.startAlone();
      a.propose("alone");
      a.stop();
      a.startAlone();
      assertEquals(List.of("by Ratis", "alone"), a.notebook.texts());
    }
  }

  @Test
  void standaloneNodeRejectsLogWithOtherVoters() {
    try (var cluster = new TestCluster(folder)) {
      var a = cluster.formed("a", "b", "c").getFirst();
      a.propose("agreed on");
      a.stop();
      assertThrows(DamagedLogException.class, a::startAlone);
    }
  }

  /** Its reused files still contain old entries after the current ones. */
  @Test
  void killedStandaloneNodeWithReusedFilesCanGrow() throws IOException {
    try (var cluster = new TestCluster(folder)) {
      var a = cluster.founder("a").startAlone();
      var texts = new ArrayList<String>();
      for (int number = 0; !writtenOver(a.directory); number++) {
        assertTrue(number < 200, "no file is written over");
        texts.add("entry-" + number);
        a.propose(texts.getLast() + " ".repeat(2 << 20));
      }
      var killed = cluster.founder("killed");
      KilledFolder.copy(a.directory, killed.directory);
      a.stop();
      killed.notebook = a.notebook;
      killed.start();
      killed.propose("reachable");
      texts.add("reachable");
      var b = cluster.joining("b").start();
      cluster.changed(List.of(killed, b), List.of());
      awaitTexts(texts, killed, b);
    }
  }

  private static boolean writtenOver(Path directory) throws IOException {
    try {
      for (var segment : SegmentFile.in(currentIn(directory))) {
        if (segment.open()) {
          var found = LogSegment.read(segment.path(), segment.first());
          return found.usedBefore() && found.entries() > 0;
        }
      }
      return false;
    } catch (NoSuchFileException givenUp) {
      // Ratis renames the file after a snapshot, whose time is unknown: the next entry is written
      // to the renamed file.
      return false;
    }
  }

  private static Path currentIn(Path directory) {
    return new RaftFolder(directory).log(RaftFolder.groupId(TestCluster.GROUP));
  }

  @Test
  void standaloneNodeCanGrow() {
    try (var cluster = new TestCluster(folder)) {
      var a = cluster.founder("a");
      a.startAlone();
      a.propose("alone");
      a.stop();
      a.start();
      a.propose("reachable");
      var b = cluster.joining("b").start();
      var c = cluster.joining("c").start();
      change(a, List.of(a, b, c), List.of());
      a.propose("three");
      awaitTexts(List.of("alone", "reachable", "three"), a, b, c);
      // B is the leader and must find A by an address that differs from the initial one.
      join(a.log().transferLeadership(b.id()));
      await("b leads", b::leads);
      b.propose("from b");
      awaitTexts(List.of("alone", "reachable", "three", "from b"), a, b, c);
    }
  }

  @Test
  void entriesWithoutQuorumFailAndAreReverted() {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b", "c");
      var a = voters.get(0);
      var others = voters.subList(1, 3);
      a.propose("first");
      var stopping = Thread.startVirtualThread(() -> TestCluster.stop(others));
      var start = new AtomicLong();
      var failed =
          assertThrows(
              ProposalException.class,
              () -> {
                while (true) {
                  start.set(System.nanoTime());
                  a.propose("x");
                }
              });
      var millis = (System.nanoTime() - start.get()) / 1_000_000;
      System.out.println("a leader without a quorum gave up after " + millis + " ms");
      assertTrue(failed.maybeApplied());
      assertTrue(millis < 7_000, millis + " ms");
      await("no leader", () -> !a.log().leadership().leader());
      var read = assertThrows(ProposalException.class, () -> join(a.log().readBarrier()));
      assertFalse(read.maybeApplied());
      var known = a.notebook.texts();
      await("stopped", () -> !stopping.isAlive());

      // It starts even without a quorum, to serve reads.
      a.stop();
      a.start();
      assertFalse(a.log().leadership().leader());
      assertEquals(known, a.notebook.texts());
      a.stop();

      // The other nodes never received its last entry; it discards the entry, which is not damage.
      others.forEach(Member::start);
      var next = cluster.awaitLeader();
      var texts = new ArrayList<>(next.notebook.texts());
      next.propose("again");
      texts.add("again");
      a.start();
      awaitTexts(texts, others.get(0), others.get(1));
      awaitTexts(texts, a);
      a.stop();
      a.start();
      cluster.awaitLeader().propose("last");
      texts.add("last");
      awaitTexts(texts, a);
    }
  }
}
