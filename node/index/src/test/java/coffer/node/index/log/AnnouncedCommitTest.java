package coffer.node.index.log;

import static coffer.node.index.log.TestCluster.awaitTexts;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the extra heartbeat for a follower's reads, on real Ratis servers. */
@Timeout(60)
final class AnnouncedCommitTest {
  /** Ratis itself tells the follower only when it has given up the pending entry, after 3 s. */
  private static final Duration BEFORE_RATIS = Duration.ofMillis(2500);

  @Test
  void followerAppliesAnEntryWhileItStillFlushesTheNext(@TempDir Path folder) throws Exception {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b");
      var leader = voters.getFirst();
      var follower = voters.getLast();
      try (var disk = follower.disk()) {
        long first = leader.propose("first").index();
        disk.freeze();
        var _ = leader.proposed("second");
        disk.awaitStalledFlush();
        assertTrue(follower.log().hasFlushed(first));
        assertFalse(follower.log().hasFlushed(first + 1));
        long start = System.nanoTime();
        leader.log().announceCommit(follower.id(), first);
        awaitTexts(List.of("first"), follower);
        var waited = Duration.ofNanos(System.nanoTime() - start);
        assertTrue(waited.compareTo(BEFORE_RATIS) < 0, waited.toString());
      }
      awaitTexts(List.of("first", "second"), leader, follower);
    }
  }
}
