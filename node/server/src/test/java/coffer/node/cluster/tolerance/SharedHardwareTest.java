package coffer.node.cluster.tolerance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.status.ReportingNodes;
import coffer.node.cluster.status.StopCheck;
import coffer.node.cluster.status.TestDrives;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.SlotTable;
import coffer.node.peer.placement.Tolerance;
import coffer.node.storage.drive.DriveStatus.State;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node is written as its machine, or - for none, and the file system of its data folder. */
final class SharedHardwareTest {
  private static final List<String> IDS = List.of("a", "b", "c", "d", "e");

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "equal devices on different machines, 1@/dev/sda 2@/dev/sda 3@/dev/sda, 1, 1, 1,",
    "one file system, 1@/dev/sda 1@/dev/sda 1@/dev/sda, 0, 0, 0, nodes share a file system",
    "two nodes on it, 1@/dev/sda 1@/dev/sda 2@/dev/sda, 0, 0, 0, nodes share a file system",
    "one machine, 1@/dev/sda 1@/dev/sdb 1@/dev/sdc, 0, 0, 1, nodes share a machine",
    "one NFS export, 1@nas:/x 2@nas:/x 3@nas:/x, 0, 1, 0, nodes share a file system",
    "simulated zones or earlier releases, -@/dev/sda -@/dev/sda -@/dev/sda, 1, 1, 1,",
    "five apart, 1@/a 2@/a 3@/a 4@/a 5@/a, 2, 2, 2,",
    "two of five together, 1@/a 1@/a 3@/a 4@/a 5@/a, 1, 1, 1, nodes share a file system",
    "three of five together, 1@/a 1@/b 1@/c 4@/a 5@/a, 0, 0, 2, nodes share a machine"
  })
  void toleranceCountsWhatFailsTogetherOnce(
      String cluster, String placed, int zones, int nodes, int drives, String limit) {
    var figure = cluster(placed).status().canFail();
    assertEquals(new Tolerance(zones, nodes, drives), figure.now(), cluster);
    assertEquals(limit, figure.limit());
  }

  @Test
  void machineWithinOneZoneMayFailIfItsZoneMay() {
    var cluster = cluster("1@/a 1@/a 2@/a 2@/a 3@/a");
    var members = cluster.reports().members();
    var inZones =
        members.stream().map(node -> inZone(node, "z" + members.indexOf(node) / 2)).toList();
    var shared = new SharedHardware(inZones, cluster.reports());
    assertEquals(new Tolerance(1, 1, 1), shared.lower(new Tolerance(1, 1, 1)));
    assertEquals(Tolerance.NONE, shared.lower(new Tolerance(0, 1, 1)));
  }

  @Test
  void nodeMayRestartButTheFileSystemOfOthersMayNotStop() {
    var check = new StopCheck(cluster("1@/a 1@/a 2@/a").status(), true);
    assertEquals(List.of(), check.node("a"));
    assertEquals(
        List.of("its file system also holds data of zb/b"), check.drive("data", Optional.of("a")));
    assertEquals(List.of(), check.drive("data", Optional.of("c")));
  }

  @Test
  void driveOfUnknownFileSystemSharesNone() {
    var unknown = TestDrives.drive(1, State.SERVING, "", 1, "");
    assertNull(DriveReport.of(unknown, 1, Optional.of("1")).commonFileSystem());
  }

  private static Member inZone(Member node, String zone) {
    return new Member(node.nodeId(), zone, "h", 1, node.raftPeer(), node.state(), node.url());
  }

  private static ReportingNodes cluster(String placed) {
    var nodes = placed.split(" ", -1);
    var cluster = new ReportingNodes(IDS.subList(0, nodes.length));
    SlotTable.Entries inTurn = (_, slot) -> IDS.get(slot);
    var shards =
        Optional.of(nodes.length)
            .filter(count -> count == IDS.size())
            .map(count -> new Layout.Shards(new Code(3, 2), SlotTable.of(count, inTurn)));
    cluster.layouts.put(new Scope.Region(), new Layout(1, SlotTable.of(3, inTurn), shards));
    for (int at = 0; at < nodes.length; at++) {
      var where = nodes[at].split("@", -1);
      var drive = TestDrives.drive(0, State.SERVING, "", 1, where[1]);
      var machine = Optional.of(where[0]).filter(name -> !name.equals("-"));
      cluster.node(IDS.get(at)).drives = List.of(DriveReport.of(drive, 1, machine));
    }
    return cluster;
  }
}
