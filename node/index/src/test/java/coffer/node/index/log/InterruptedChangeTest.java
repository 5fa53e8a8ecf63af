package coffer.node.index.log;

import static coffer.node.index.log.TestCluster.await;
import static coffer.node.index.log.TestCluster.awaitTexts;
import static coffer.node.index.log.TestCluster.change;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.log.TestCluster.Member;
import coffer.node.index.log.file.LogSegment;
import coffer.node.index.log.file.SegmentFile;
import coffer.node.index.log.raft.RaftFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A group elects a leader while a change of its members has not been committed. */
@Timeout(60)
@Tag("slow")
final class InterruptedChangeTest {
  @TempDir private Path folder;

  @Test
  void listenerThatHasNotHeardOfItsPromotionGivesTheMissingVote() {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b", "c");
      var a = voters.get(0);
      var b = voters.get(1);
      var c = voters.get(2);
      var d = cluster.joining("d").start();
      change(a, voters, List.of(d));
      a.propose("before");
      awaitTexts(List.of("before"), b, d);
      TestCluster.stop(List.of(c, d));

      begin(a, List.of(a, b, c, d), List.of(), a);
      a.stop();
      d.start();
      a.start();

      cluster.awaitLeader().propose("after");
      awaitTexts(List.of("before", "after"), a, b, d);
    }
  }

  @Test
  void listenerThatRestartsDuringItsPromotionGivesTheMissingVote() throws Exception {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b", "c");
      var a = voters.get(0);
      var b = voters.get(1);
      var c = voters.get(2);
      var d = cluster.joining("d").start();
      change(a, voters, List.of(d));
      a.propose("before");
      awaitTexts(List.of("before"), b, d);
      c.stop();
      try (var disk = b.disk()) {
        disk.freeze();
        begin(a, List.of(a, b, c, d), List.of(), a, d);
        TestCluster.stop(List.of(a, d));
      }
      d.start();
      a.start();

      cluster.awaitLeader().propose("after");
      awaitTexts(List.of("before", "after"), a, b, d);
    }
  }

  @Test
  void promotedListenerLeadsWithABareMajority() throws Exception {
    var onlyCandidate = new AtomicReference<String>();
    try (var cluster = new TestCluster(folder)) {
      var choosy =
          new LogGate() {
            @Override
            public boolean admitsCandidate(String peer) {
              return peer.equals(onlyCandidate.get());
            }
          };
      cluster.gate = choosy;
      var voters = cluster.formed("a", "b");
      var a = voters.get(0);
      var b = voters.get(1);
      cluster.gate = LogGate.OPEN;
      var c = cluster.joining("c").start();
      change(a, voters, List.of(c));
      // Only a replica that starts as a listener has that role in Ratis.
      a.propose("before");
      awaitTexts(List.of("before"), b, c);
      c.stop();
      c.start();
      try (var disk = b.disk()) {
        disk.freeze();
        begin(a, List.of(a, b, c), List.of(), b, c);
        a.stop();
      }
      onlyCandidate.set(c.id());
      cluster.gate = choosy;
      a.start();

      await("the lead of c", c::leads);
      a.stop();
      c.propose("after");
      awaitTexts(List.of("before", "after"), b, c);
    }
  }

  @Test
  void leaderStartsDuringADemotion() {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b", "c");
      var a = voters.get(0);
      var b = voters.get(1);
      var c = voters.get(2);
      b.stop();

      begin(a, List.of(a, b), List.of(c), a, c);
      a.stop();
      a.start();
      b.start();

      cluster.awaitLeader().propose("after");
      awaitTexts(List.of("after"), a, b, c);
    }
  }

  @Test
  void listenerThatAloneKnowsOfItsDemotionGivesTheMissingVote() {
    var heardUpTo = new AtomicLong(Long.MAX_VALUE);
    try (var cluster = new TestCluster(folder)) {
      var d = cluster.joining("d").start();
      cluster.gate =
          new LogGate() {
            @Override
            public boolean admitsLeader(String peer, long term, long committed) {
              return committed <= heardUpTo.get();
            }
          };
      var voters = cluster.formed("a", "b", "c");
      var a = voters.get(0);
      var b = voters.get(1);
      var c = voters.get(2);
      change(a, List.of(a, b, c, d), List.of());
      long before = a.propose("before").index();
      awaitTexts(List.of("before"), b, c, d);

      // They take the joint configuration, but nothing that follows its commit.
      heardUpTo.set(before);
      begin(a, voters, List.of(d), d);
      await("the end of the change", () -> d.log().tail(LogPosition.NONE).voters().size() == 1);
      a.stop();
      heardUpTo.set(Long.MAX_VALUE);

      cluster.awaitLeader().propose("after");
      awaitTexts(List.of("before", "after"), b, c, d);
    }
  }

  @Test
  void votersLeaveOneAtATimeBeginningWithTheSilentOne() throws IOException {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b", "c");
      var a = voters.get(0);
      var c = voters.get(2);
      c.stop();
      await("the silence of c", () -> a.log().silences().get(c.id()).toMillis() > 1_000);

      change(a, List.of(a), List.of(voters.get(1)));
      a.stop();

      assertEquals(List.of(1, 2, 3, 2, 1), numbersOfVoters(a));
    }
  }

  /** Begins a change, and waits until the given replicas have its joint configuration. */
  private static void begin(
      Member leader, List<Member> voters, List<Member> listeners, Member... informed) {
    leader
        .log()
        .changeMembers(
            new LogMembers(
                voters.stream().map(Member::peer).toList(),
                listeners.stream().map(Member::peer).toList()));
    for (var member : informed) {
      await("the change", () -> member.log().members().voters().size() == voters.size());
    }
  }

  /** The numbers of voters in the configurations of a replica's log, without repetitions. */
  private static List<Integer> numbersOfVoters(Member member) throws IOException {
    var numbers = new ArrayList<Integer>();
    var log = new RaftFolder(member.directory).log(RaftFolder.groupId(TestCluster.GROUP));
    for (var segment : SegmentFile.in(log)) {
      LogSegment.read(
          segment.path(),
          segment.first(),
          (_, entry) -> {
            int number = LogEntryProto.parseFrom(entry).getConfigurationEntry().getPeersCount();
            if (number > 0 && (numbers.isEmpty() || numbers.getLast() != number)) {
              numbers.add(number);
            }
          });
    }
    return numbers;
  }
}
