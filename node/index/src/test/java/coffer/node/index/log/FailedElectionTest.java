package coffer.node.index.log;

import coffer.node.runtime.LiveFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(90)
final class FailedElectionTest {
  /** More terms than two voters reach if each stops at its first failure. */
  private static final int TERMS = 3;

  @Test
  void votersThatCouldNotWriteTheirTermStandAgain(@TempDir Path folder) throws Exception {
    try (var cluster = new TestCluster(folder)) {
      var followers = new ArrayList<>(cluster.formed("a", "b", "c"));
      var leader = cluster.awaitLeader();
      followers.remove(leader);
      leader.propose("before");
      TestCluster.awaitTexts(List.of("before"), followers.toArray(TestCluster.Member[]::new));
      long before = term(leader);
      // Ratis writes a term to this temporary file first, and fails if a folder has its name.
      var obstacles = new ArrayList<Path>();
      for (var file : LiveFolder.walk(folder).filter(one -> one.endsWith("raft-meta")).toList()) {
        obstacles.add(Files.createDirectory(file.resolveSibling("raft-meta.tmp")));
      }
      leader.stop();
      TestCluster.await(
          "repeated elections",
          () -> followers.stream().anyMatch(one -> term(one) >= before + TERMS));

      for (var obstacle : obstacles) {
        Files.deleteIfExists(obstacle);
      }
      cluster.awaitLeader().propose("after");
      TestCluster.awaitTexts(
          List.of("before", "after"), followers.toArray(TestCluster.Member[]::new));
    }
  }

  private static long term(TestCluster.Member voter) {
    return voter.log().voterTerm().map(VoterTerm::term).orElse(0L);
  }
}
