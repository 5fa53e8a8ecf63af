package coffer.node.index.log;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(90)
final class StoppedFollowerTest {
  private static final int FAILED_CALLS = 5;

  /** A leader that does not rest between its heartbeats begins tens of thousands of calls. */
  private static final int CALLS_MAX = 500;

  @Test
  void idleLeaderRestsBetweenItsCallsToAStoppedFollower(@TempDir Path folder) throws Exception {
    try (var cluster = new TestCluster(folder)) {
      var followers = new ArrayList<>(cluster.formed("a", "b", "c"));
      var leader = cluster.awaitLeader();
      followers.remove(leader);
      var stopped = followers.getFirst();
      leader.propose("last");
      TestCluster.awaitTexts(List.of("last"), stopped);
      try (var disk = leader.disk()) {
        var appender = appender(disk.server(), stopped.id());
        long before = appender.getCallId();
        stopped.stop();
        TestCluster.await("further calls", () -> appender.getCallId() >= before + FAILED_CALLS);
        Thread.sleep(2_000);
        long calls = appender.getCallId() - before;
        assertTrue(calls < CALLS_MAX, calls + " calls");
      }
    }
  }

  static LogAppender appender(RaftServer server, String follower) throws Exception {
    var division = server.getDivision(server.getGroupIds().iterator().next());
    var role = field(division, "role");
    var state = ((AtomicReference<?>) field(role, "leaderState")).get();
    var appenders = state.getClass().getDeclaredMethod("getLogAppenders");
    appenders.setAccessible(true);
    return ((Stream<?>) appenders.invoke(state))
        .map(LogAppender.class::cast)
        .filter(appender -> appender.getFollowerId().toString().equals(follower))
        .findFirst()
        .orElseThrow();
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    return LogDisk.field(owner, name).get(owner);
  }
}
