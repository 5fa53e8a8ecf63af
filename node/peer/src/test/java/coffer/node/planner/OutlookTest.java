package coffer.node.planner;

import static coffer.node.planner.Topologies.DRIVE_BYTES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Tolerance;
import coffer.node.planner.Movement.Flow;
import coffer.node.planner.Topology.State;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class OutlookTest {
  private final Topology three = Topologies.of(3, 1, 3);

  @Test
  void smallestZoneLimitsTheCapacity() {
    var uneven = Topologies.plus(three, Topologies.node("a1", 3));
    var outlook = Outlook.of(plan(uneven, Coding.AUTOMATIC), uneven);
    assertEquals(5 * DRIVE_BYTES, outlook.usableBytes());
    assertEquals(3 * DRIVE_BYTES, outlook.strandedBytes());
    assertEquals(1.8, outlook.rawPerByte());
    assertEquals(new Tolerance(1, 1, 2), outlook.survives());
  }

  @Test
  void smallDriveLimitsTheCapacityOnlyIfEveryBlobNeedsIt() {
    assertEquals(4 * 100, usable(900L, 900L, 900L, 900L, 900L, 100L));
    assertEquals(4 * 200, usable(900L, 900L, 900L, 900L, 900L, 100L, 100L));
    assertEquals(4 * 950, usable(950L, 950L, 950L, 950L, 950L, 850L, 100L));
  }

  private static long usable(Long... driveBytes) {
    var node =
        new Topology.Node("a0", "a", List.of(driveBytes), 0, driveBytes.length, State.SERVING);
    var topology = new Topology(List.of(node));
    return Outlook.of(plan(topology, Coding.AUTOMATIC), topology).usableBytes();
  }

  @Test
  void slotsWithoutDriveCountAsLost() {
    var layout = plan(three, Coding.AUTOMATIC);
    var shortOfOne = Topologies.changing(three, "a0", node -> Topologies.working(node, 2));
    assertEquals(Optional.of(new Tolerance(1, 1, 3)), Outlook.of(layout, shortOfOne).shards());
    for (var without :
        List.of(three.with(Set.of("a0"), State.OUT), Topologies.minus(three, "a0"))) {
      assertEquals(new Tolerance(0, 0, 1), Outlook.of(layout, without).survives());
    }
  }

  @Test
  void newCodeRewritesEverything() {
    var copies = plan(three, Coding.OFF);
    var movement = Movement.between(copies, plan(three, Coding.AUTOMATIC));
    assertEquals(0.6, movement.written(), 1e-9);
    assertEquals(1.0 / 3, movement.nodes().getOrDefault("a0", new Flow(0, 0)).out(), 1e-9);
    assertEquals(0, Movement.between(copies, copies).written());
  }

  @Test
  void firstLayoutKeepsTheCopiesThatHappenToBeInPlace() {
    assertEquals(0, fromHash(three, Coding.OFF));
    assertEquals(0.6, fromHash(three, Coding.AUTOMATIC), 1e-9);
    assertEquals(0.75, fromHash(Topologies.of(3, 4, 1), Coding.OFF), 0.02);
  }

  private static double fromHash(Topology topology, Coding coding) {
    var members =
        topology.nodes().stream()
            .map(node -> new Member(node.id(), node.zone(), "", 0, "", Member.State.ACTIVE, ""))
            .toList();
    return Movement.fromHash(new Scope.Region(), members, plan(topology, coding)).written();
  }

  private static Layout plan(Topology topology, Coding coding) {
    return Planner.plan(Optional.empty(), topology, coding);
  }
}
