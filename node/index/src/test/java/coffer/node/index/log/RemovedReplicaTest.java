package coffer.node.index.log;

import coffer.node.peer.PeerGate;
import coffer.node.peer.PeerNode;
import coffer.node.peer.RevocableTls;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that Raft's open connections end when either side stops admitting the other. */
@Timeout(120)
final class RemovedReplicaTest {
  private final Set<String> removed = ConcurrentHashMap.newKeySet();

  private TestCluster.Member start(TestCluster.Member member, ClusterAuthority authority) {
    var name = new NodeName(PeerNode.CLUSTER, PeerNode.ZONE, member.name);
    var tls = new NodeTls(authority, name, List.of("127.0.0.1"));
    var context =
        RevocableTls.ofMembers(tls, new PeerGate(_ -> false, removed::contains, _ -> false));
    return member.start(
        new RaftTransport(new InetSocketAddress("127.0.0.1", member.port), context));
  }

  @Test
  void entriesPassOnlyBetweenMembers(@TempDir Path folder) throws InterruptedException {
    try (var cluster = new TestCluster(folder)) {
      var authority = cluster.authority("members");
      var leader = start(cluster.founder("leader"), authority);
      var listener = start(cluster.joining("listener"), authority);
      TestCluster.change(leader, List.of(leader), List.of(listener));
      var delivered = new ArrayList<String>();
      for (var nodeId : List.of("listener", "leader")) {
        removed.add(nodeId);
        leader.propose(nodeId);
        // Long enough for new connections, which resume their sessions.
        Thread.sleep(Duration.ofMillis(1_500));
        TestCluster.awaitTexts(delivered, listener);
        removed.clear();
        delivered.add(nodeId);
        TestCluster.awaitTexts(delivered, listener);
      }
    }
  }
}
