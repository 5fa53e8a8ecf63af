package coffer.node.index.log;

import static coffer.node.index.log.TestCluster.awaitTexts;

import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
final class LostAcknowledgementTest {
  @Test
  void lastEntryIsCommittedAlthoughItsAcknowledgementWasLost(@TempDir Path folder)
      throws Exception {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b");
      var leader = voters.getFirst();
      var follower = voters.getLast();
      try (var leaders = leader.disk();
          var followers = follower.disk()) {
        followers.freeze();
        var _ = leader.proposed("last");
        followers.awaitStalledFlush();
        var transport = (GrpcServicesImpl) leaders.server().getServerRpc();
        Object proxy = transport.getProxies().getProxy(RaftPeerId.valueOf(follower.id()));
        var channel = proxy.getClass().getDeclaredField("channel");
        channel.setAccessible(true);
        ((ManagedChannel) channel.get(proxy)).shutdownNow();
        transport.getProxies().resetProxy(RaftPeerId.valueOf(follower.id()));
      }
      awaitTexts(List.of("last"), leader, follower);
    }
  }
}
