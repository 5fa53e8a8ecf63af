package coffer.node.index.log;

import static coffer.node.index.log.TestCluster.awaitTexts;

import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
final class LostAcknowledgementTest {
  @Test
  void streamThatCarriesNothingIsReplaced(@TempDir Path folder) throws Exception {
    try (var cluster = new TestCluster(folder)) {
      var voters = cluster.formed("a", "b");
      var leader = voters.getFirst();
      leader.propose("first");
      try (var leaders = leader.disk()) {
        var appender = StoppedFollowerTest.appender(leaders.server(), voters.getLast().id());
        var observers = GrpcLogAppender.class.getDeclaredField("appendLogRequestObserver");
        observers.setAccessible(true);
        var streams = observers.get(appender);
        var entries = LogDisk.field(streams, "appendLog").get(streams);
        var call = LogDisk.field(entries, "call");
        call.set(
            entries,
            new SimpleForwardingClientCall<Object, Object>(uncheckedCall(call.get(entries))) {
              @Override
              public void sendMessage(Object lost) {}
            });
      }

      var _ = leader.proposed("second");

      awaitTexts(List.of("first", "second"), leader, voters.getLast());
    }
  }

  @SuppressWarnings("unchecked")
  private static ClientCall<Object, Object> uncheckedCall(Object call) {
    return (ClientCall<Object, Object>) call;
  }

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
        var channel = LogDisk.field(proxy, "channel");
        ((ManagedChannel) channel.get(proxy)).shutdownNow();
        transport.getProxies().resetProxy(RaftPeerId.valueOf(follower.id()));
      }
      awaitTexts(List.of("last"), leader, follower);
    }
  }
}
