package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.report.Background;
import coffer.node.cluster.report.DiskRoom;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.Reports;
import coffer.node.cluster.tolerance.Safeguards;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.runtime.clock.ClockReading;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ClusterStatusTest {
  /**
   * The status of a zone.
   *
   * @param up the number of members that are up, as each node reports it
   */
  private static ClusterStatus zone(int... up) {
    var members =
        IntStream.range(0, up.length)
            .mapToObj(
                node ->
                    new Member(
                        "n" + node,
                        "zone1-az1",
                        "127.0.0.1",
                        9100 + 3 * node,
                        "p" + node,
                        Member.State.ACTIVE,
                        "http://127.0.0.1:" + (9000 + node)))
            .toList();
    var sound = Objects.requireNonNull(new ReportingNodes().reports().byNode().get("a"));
    var reports = new HashMap<String, NodeReport>();
    for (int node = 0; node < up.length; node++) {
      var id = "n" + node;
      reports.put(
          id,
          new NodeReport(
              id,
              0,
              0,
              0,
              true,
              0,
              List.of(),
              ClockReading.NONE,
              up[node],
              false,
              DiskRoom.NONE,
              sound.findings(),
              Background.NONE,
              sound.level(),
              sound.drives(),
              List.of(),
              null,
              null));
    }
    return ClusterStatus.of(
        new Reports(ClusterMap.hashed(members), reports, Set.of()),
        StoreFacts.of("c1", Safeguards.ofCluster(0)),
        ServiceFacts.NONE);
  }

  private static List<String> states(ClusterStatus status) {
    return status.nodes().stream().map(ClusterStatus.Node::state).toList();
  }

  @Test
  void zoneIsHealthyOnceAllItsNodesAreUp() {
    assertEquals(true, zone(3, 3, 3).healthy());
    assertEquals(false, zone(2, 2, 0).healthy());
    assertEquals(List.of("ACTIVE", "ACTIVE", "JOINING"), states(zone(2, 2, 0)));
  }

  @Test
  void zoneWithTwoPekkoClustersIsNotHealthy() {
    assertEquals(false, zone(2, 2, 1).healthy());
  }
}
