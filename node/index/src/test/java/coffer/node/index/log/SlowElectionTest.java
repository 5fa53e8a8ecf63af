package coffer.node.index.log;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(90)
final class SlowElectionTest {
  /** Longer than the first rounds of an election. */
  private static final Duration VOTE_TIME = Duration.ofMillis(1100);

  @Test
  void votersThatAnswerSlowlyStillElectALeader(@TempDir Path folder) throws Exception {
    try (var cluster = new TestCluster(folder)) {
      var slow = new AtomicBoolean();
      cluster.gate =
          new LogGate() {
            @Override
            public boolean admitsCandidate(String peer) {
              long end = System.nanoTime() + VOTE_TIME.toNanos();
              while (slow.get() && System.nanoTime() - end < 0) {
                LockSupport.parkNanos(end - System.nanoTime());
              }
              return true;
            }
          };
      var voters = new ArrayList<>(cluster.formed("a", "b", "c"));
      var lost = cluster.awaitLeader();
      voters.remove(lost);
      slow.set(true);
      lost.stop();

      while (voters.stream().noneMatch(TestCluster.Member::leads)) {
        Thread.sleep(10);
      }
      slow.set(false);
      cluster.awaitLeader().propose("elected");
      TestCluster.awaitTexts(List.of("elected"), voters.getFirst(), voters.getLast());
    }
  }
}
