package coffer.node.cluster.presence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.report.NodeReport.Group;
import coffer.node.cluster.report.PeerView.Link;
import coffer.node.cluster.report.PeerView.Port;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.PeerNode;
import coffer.worker.Workers;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class PortProbesTest {
  private static final Link LINK = new Link("b", Port.RAFT);

  @Test
  void onlyVotersProbe() {
    assertEquals(Set.of("a", "c", "d"), probedBy("b"));
    assertEquals(Set.of(), probedBy("d"));
  }

  private static Set<String> probedBy(String self) {
    var groups = List.of(new Group("region", "a", 1, List.of("a", "b", "c"), List.of("d")));
    var members = Stream.of("a", "b", "c", "d", "e").map(id -> PeerNode.member(id, 1000)).toList();
    return PortProbes.targets(self, groups, members).keySet().stream()
        .map(Link::nodeId)
        .collect(Collectors.toSet());
  }

  @Test
  @Timeout(30)
  void probesFindClosedPortsAndUnknownHosts() throws Exception {
    var workers = new Workers();
    var unknown = new Link("c", Port.RAFT);
    try (var open = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        var closed = new Socket()) {
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      var targets =
          Map.of(
              new Link("b", Port.CALLS),
              (InetSocketAddress) open.getLocalSocketAddress(),
              LINK,
              (InetSocketAddress) closed.getLocalSocketAddress(),
              unknown,
              InetSocketAddress.createUnresolved("node.invalid", 1));
      var probes = new PortProbes(() -> targets, PeerNetwork.SOCKETS, workers);
      while (probes.failing().isEmpty()) {
        probes.refresh().get();
        Thread.sleep(10);
      }
      assertEquals(Set.of(LINK, unknown), probes.failing());
    } finally {
      workers.interrupt();
    }
  }
}
