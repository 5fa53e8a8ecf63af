package coffer.node.index.log;

import coffer.node.runtime.Folders;
import coffer.node.runtime.KilledFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(90)
final class RestoredFounderTest {
  @Test
  void founderFromWhenItWasAloneFollowsALeaderThatReachesItFirst(@TempDir Path folder)
      throws Exception {
    var patient = new AtomicBoolean();
    try (var cluster =
        new TestCluster(
            folder,
            properties -> {
              if (patient.get()) {
                RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                    properties, TimeDuration.ONE_MINUTE.multiply(2));
                RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
                    properties, TimeDuration.ONE_MINUTE);
              }
            })) {
      var founder = cluster.founder("a").start();
      founder.propose("alone");
      var snapshot = folder.resolve("snapshot");
      KilledFolder.copy(founder.directory, snapshot);
      TestCluster.change(
          founder,
          List.of(founder, cluster.joining("b").start(), cluster.joining("c").start()),
          List.of());
      founder.stop();
      cluster.awaitLeader().propose("without it");

      Folders.delete(founder.directory);
      Files.move(snapshot, founder.directory);
      founder.notebook = new Notebook();
      // It does not stand for election before the leader has called.
      patient.set(true);
      founder.start();

      TestCluster.awaitTexts(List.of("alone", "without it"), founder);
    }
  }
}
