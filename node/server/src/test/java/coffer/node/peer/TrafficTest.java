package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.bucket.RemoteSessions;
import coffer.node.cluster.census.ClusterCopies;
import coffer.node.cluster.discovery.Greetings;
import coffer.node.cluster.recover.Fence;
import coffer.node.cluster.recover.RecoveryHandler;
import coffer.node.cluster.status.ClusterStatusSource;
import coffer.node.index.call.IndexClient;
import coffer.node.index.history.GroupHistories;
import coffer.node.peer.level.LevelCalls;
import coffer.node.storage.replica.ChunkHandler;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TrafficTest {
  @Test
  void pathsOfTheHandlersHaveTheirKinds() {
    assertEquals(Traffic.STATUS, Traffic.of(ClusterStatusSource.PATH));
    assertEquals(Traffic.INDEX, Traffic.of(IndexClient.PATH + "region"));
    assertEquals(Traffic.CHUNKS, Traffic.of("/" + ChunkHandler.PREFIX + "read/x/0"));
    assertEquals(Traffic.SESSIONS, Traffic.of(RemoteSessions.PATH + "issue"));
    assertEquals(Traffic.BACKGROUND, Traffic.of(ClusterCopies.PATH + "share"));
    for (var path :
        List.of(
            Greetings.PATH,
            LevelCalls.PATH,
            GroupHistories.PATH,
            Fence.PATH,
            RecoveryHandler.PATH)) {
      assertEquals(Traffic.CONTROL, Traffic.of(path), path);
    }
  }
}
