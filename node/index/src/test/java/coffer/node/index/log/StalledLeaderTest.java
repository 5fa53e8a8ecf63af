package coffer.node.index.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(90)
final class StalledLeaderTest {
  @Test
  void leaderResignsOnlyWhenAMajorityFlushesWithoutIt(@TempDir Path folder) throws Exception {
    try (var cluster = new TestCluster(folder)) {
      var followers = new ArrayList<>(cluster.formed("a", "b", "c"));
      var leader = cluster.awaitLeader();
      followers.remove(leader);
      var leadership = leader.log().leadership();
      try (var leaderDisk = leader.disk();
          var followerDisk = followers.getFirst().disk()) {
        leaderDisk.freeze();
        followerDisk.freeze();
        assertThrows(ProposalException.class, () -> leader.propose("stalled"));
        assertEquals(leadership, leader.log().leadership());

        followerDisk.thaw();
        long begun = System.nanoTime();
        TestCluster.await(
            "a new leader", () -> followers.stream().anyMatch(TestCluster.Member::leads));
        TestCluster.await("the resignation", () -> !leader.leads());
        cluster.awaitLeader().propose("resumed");
        var pause = Duration.ofNanos(System.nanoTime() - begun);
        assertTrue(pause.toSeconds() < 15, pause.toString());
      }
      TestCluster.awaitTexts(List.of("stalled", "resumed"), leader);
    }
  }
}
