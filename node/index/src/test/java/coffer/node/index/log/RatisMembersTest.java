package coffer.node.index.log;

import static coffer.node.index.log.TestCluster.await;
import static coffer.node.index.log.TestCluster.awaitTexts;
import static coffer.node.index.log.TestCluster.change;
import static coffer.node.index.log.TestCluster.join;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.TestCluster.Member;
import coffer.node.index.log.raft.RaftFolder;
import coffer.node.runtime.mark.TwoSlotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests of membership changes in a Raft group, over mutual TLS. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
@Tag("slow")
final class RatisMembersTest {
  @TempDir private Path folder;

  @Test
  void membershipChangesDuringWrites() {
    try (var cluster = new TestCluster(folder)) {
      var a = cluster.founder("a").start();
      var b = cluster.joining("b").start();
      var c = cluster.joining("c").start();
      var texts = new ArrayList<String>();
      var writing =
          Thread.startVirtualThread(
              () -> {
                for (int number = 0; number < 300; number++) {
                  a.propose("entry-" + number);
                  texts.add("entry-" + number);
                }
              });
      change(a, List.of(a, b, c), List.of());
      assertEquals(List.of(a.peer(), b.peer(), c.peer()).size(), a.log().members().voters().size());
      await("the writer", () -> !writing.isAlive());
      assertEquals(300, texts.size());
      awaitTexts(texts, a, b, c);
      assertEquals(a.id(), b.log().leader().orElseThrow());
      assertEquals(2, a.log().silences().size());
      assertTrue(b.log().silences().isEmpty());

      change(a, List.of(a), List.of());
      assertEquals(List.of(a.peer()), a.log().members().voters());
      a.propose("alone");
      join(a.log().readBarrier());
      assertEquals("alone", a.notebook.texts().getLast());
    }
  }

  @Test
  void listenersAndVotersCanBeExchanged() {
    try (var cluster = new TestCluster(folder)) {
      var a = cluster.founder("a").start();
      var b = cluster.joining("b").start();
      var c = cluster.joining("c").start();
      var d = cluster.joining("d").start();
      change(a, List.of(a), List.of(b, c, d));
      a.propose("one");
      awaitTexts(List.of("one"), a, b, c, d);
      assertEquals(3, a.log().members().listeners().size());

      change(a, List.of(a, b, c), List.of(d));
      a.propose("two");
      awaitTexts(List.of("one", "two"), a, b, c, d);
      // The former listeners can elect a leader.
      a.stop();
      var next = cluster.awaitLeader();
      next.propose("three");
      awaitTexts(List.of("one", "two", "three"), b, c, d);
      a.start();
      awaitTexts(List.of("one", "two", "three"), a);

      var other = next == b ? c : b;
      change(next, List.of(next, d, a), List.of(other));
      next.propose("four");
      awaitTexts(List.of("one", "two", "three", "four"), a, b, c, d);
      // The former voter takes no part in the election and receives entries afterwards.
      next.stop();
      var last = cluster.awaitLeader();
      assertTrue(last == a || last == d, last.name);
      last.propose("five");
      awaitTexts(List.of("one", "two", "three", "four", "five"), a, d, other);
      assertFalse(other.leads());
    }
  }

  @Test
  void laggingVoterReceivesSnapshot() {
    try (var cluster = new TestCluster(folder, TestCluster::shortLogs)) {
      var a = cluster.founder("a").start();
      var texts = new ArrayList<String>();
      for (int number = 0; number < 300; number++) {
        texts.add("entry-" + number);
        a.propose("entry-%d%400s".formatted(number, ""));
      }
      var b = cluster.joining("b").start();
      var c = cluster.joining("c").start();
      change(a, List.of(a, b, c), List.of());
      assertTrue(b.notebook.installed() > 0, "no snapshot");
      texts.add("more");
      a.propose("more");
      awaitTexts(texts, a, b, c);

      // It restarts with its own data and follows the leader.
      b.stop();
      a.propose("meanwhile");
      texts.add("meanwhile");
      b.start();
      awaitTexts(texts, a, b, c);

      // A stopped follower does not prevent the purge of the log; it falls behind and receives
      // another snapshot.
      c.stop();
      for (int number = 0; number < 300; number++) {
        texts.add("later-" + number);
        a.propose("later-%d%400s".formatted(number, ""));
      }
      var before = c.notebook.installed();
      c.start();
      awaitTexts(texts, a, b, c);
      assertTrue(c.notebook.installed() > before, "no second snapshot");
      c.stop();
      c.start();
      a.propose("last");
      texts.add("last");
      awaitTexts(texts, a, b, c);
    }
  }

  @Test
  void leaderAndItsVoterRecordTheirVotes() throws IOException {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b");
      TestCluster.stop(voters);
      voters.forEach(TestCluster.Member::start);
      cluster.awaitLeader();
      TestCluster.stop(voters);
      for (var voter : voters) {
        var log = new RaftFolder(voter.directory).log(RaftFolder.groupId(TestCluster.GROUP));
        try (var copy = TwoSlotFile.open(log.resolveSibling("voted-term"), 1)) {
          assertTrue(copy.number(0) > 1, voter.name);
        }
      }
    }
  }

  @Test
  void replicaWithDamagedLogRejoinsWithNewId() throws IOException {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b", "c");
      var a = voters.get(0);
      a.propose("one");
      var c = voters.get(2);
      awaitTexts(List.of("one"), c);
      var old = c.id();
      c.stop();
      try (var files = Files.walk(c.directory)) {
        for (var file : files.filter(one -> one.endsWith("raft-meta")).toList()) {
          Files.delete(file);
        }
      }
      assertThrows(DamagedLogException.class, c::start);
      c.forget();
      c.start();
      assertNotEquals(old, c.id());
      change(a, voters, List.of());
      a.propose("two");
      awaitTexts(List.of("one", "two"), a, c);
      assertEquals(3, a.log().members().voters().size());
    }
  }

  @Test
  void removedLeaderTransfersLeadershipAndCanReturn() {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b", "c");
      var a = cluster.awaitLeader();
      var others = voters.stream().filter(voter -> voter != a).toList();

      var handed = assertThrows(ProposalException.class, () -> change(a, others, List.of()));
      assertFalse(handed.maybeApplied());
      var next = cluster.changed(others, List.of());
      assertTrue(next != a);
      assertFalse(a.log().leadership().leader());
      var refused = assertThrows(ProposalException.class, () -> a.propose("late"));
      assertFalse(refused.maybeApplied());
      next.propose("without a");
      assertEquals(2, next.log().members().voters().size());

      cluster.changed(voters, List.of()).propose("with a");
      awaitTexts(List.of("without a", "with a"), voters.toArray(Member[]::new));
      cluster.changed(others, List.of(a)).propose("as a listener");
      awaitTexts(List.of("without a", "with a", "as a listener"), voters.toArray(Member[]::new));
    }
  }

  @Test
  void unauthenticatedPeerIsRejected() {
    try (var cluster = new TestCluster(folder)) {
      var a = cluster.founder("a").start();
      var stranger = cluster.stranger("s", cluster.authority("other")).start();
      var refused =
          assertThrows(ProposalException.class, () -> change(a, List.of(a, stranger), List.of()));
      assertFalse(refused.maybeApplied());
      a.propose("still here");
      assertEquals(List.of(), stranger.notebook.texts());
      assertEquals(List.of(a.peer()), a.log().members().voters());
    }
  }

  /** The leader has the next entry, but no longer the term of the one before it. */
  @Test
  void followerThatEndsWhereTheLeadersLogBeginsCatchesUp() {
    try (var cluster = new TestCluster(folder, TestCluster::shortLogs)) {
      var a = cluster.founder("a").start();
      var b = cluster.joining("b").start();
      change(a, List.of(a), List.of(b));
      // Fills its segment.
      a.propose("last%8100s".formatted(""));
      var texts = new ArrayList<>(List.of("last"));
      awaitTexts(texts, b);
      b.stop();
      while (a.notebook.durable().index() == 0) {
        texts.add("later");
        a.propose("later");
      }
      b.start();
      awaitTexts(texts, b);
      assertEquals(1, b.notebook.installed());
    }
  }
}
