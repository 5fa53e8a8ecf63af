package coffer.node.cluster.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.NodeStatus.Group;
import coffer.node.cluster.status.PeerView.Link;
import coffer.node.cluster.status.PeerView.Port;
import coffer.worker.Workers;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class OwnLinksTest {
  private static final Link LINK = new Link("b", Port.RAFT);

  private long now;

  @Test
  void faultLastsOnlyWhileTheOtherNodeRuns() {
    var links = new OwnLinks(() -> now);
    links.faults(Set.of(LINK), _ -> false);
    now += OwnLinks.LASTING_AFTER.toNanos();
    assertFalse(links.faults(Set.of(LINK), _ -> false).getFirst().lasting());
    assertFalse(links.faults(Set.of(LINK), _ -> true).getFirst().lasting());
    now += OwnLinks.LASTING_AFTER.toNanos();
    assertTrue(links.faults(Set.of(LINK), _ -> true).getFirst().lasting());
    assertEquals(List.of(), links.faults(Set.of(), _ -> true));
    assertFalse(links.faults(Set.of(LINK), _ -> true).getFirst().lasting());
  }

  @Test
  void onlyVotersProbe() {
    var groups = List.of(new Group("region", "a", 1, List.of("a", "b", "c"), List.of("d")));
    assertEquals(Set.of("a", "c", "d"), OwnLinks.raftTargets("b", groups));
    assertEquals(Set.of(), OwnLinks.raftTargets("d", groups));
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
      var probes = new PortProbes(() -> targets, workers);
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
