package coffer.node.index.log;

import static coffer.node.index.log.TestCluster.awaitTexts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.TestCluster.Member;
import coffer.node.index.log.raft.ForcedQuorum;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Groups that go on without most of their voters. */
@Timeout(120)
@Tag("slow")
final class ForcedQuorumTest {
  private static final long TERM = 1_000;

  @TempDir private Path folder;

  private static void force(Member voter, List<Member> listeners) throws IOException {
    var members =
        new LogMembers(List.of(voter.peer()), listeners.stream().map(Member::peer).toList());
    ForcedQuorum.request(voter.directory, TestCluster.GROUP, TERM, members);
    voter.stop();
    voter.start();
    assertTrue(voter.log().leadership().term() > TERM);
  }

  @Test
  void listenerLeadsAndBringsTheLaggingVoterAlong() throws IOException {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b", "c");
      var listener = cluster.joining("d").start();
      cluster.changed(voters, List.of(listener)).propose("all");
      var lagging = voters.getLast();
      awaitTexts(List.of("all"), lagging);
      lagging.stop();
      cluster.awaitLeader().propose("most");
      awaitTexts(List.of("all", "most"), listener);
      voters.forEach(Member::stop);
      lagging.start();

      var tail = listener.log().tail(listener.notebook.applied());
      var behind = lagging.log().tail(lagging.notebook.applied());
      assertTrue(tail.has(behind.applied()) && !behind.has(tail.applied()));
      assertEquals(3, tail.voters().getFirst().size());

      force(listener, List.of(lagging));
      listener.propose("alone");
      cluster.changed(List.of(listener, lagging), List.of()).propose("both");
      awaitTexts(List.of("all", "most", "alone", "both"), listener, lagging);
    }
  }

  @Test
  void replicaWithoutEntriesFormsAnEmptyGroupOnce() throws IOException {
    try (var cluster = new TestCluster(folder)) {
      var empty = cluster.joining("a").start();
      assertEquals(List.of(), empty.log().tail(LogPosition.NONE).voters());
      force(empty, List.of());
      empty.propose("first");
      empty.stop();
      empty.start().propose("second");
      awaitTexts(List.of("first", "second"), empty);
    }
  }
}
