package coffer.node.storage.quarantine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.Member;
import coffer.node.peer.partition.CheckedBlobList;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.MemoryLocalBlobs;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The sweep of a node with one blob that none of its own rows names, beside other groups. */
final class SweepOfGroupsTest {
  private static final Duration GRACE = Duration.ofMinutes(10);
  private static final Member SELF = new Member("a", "za", "h", 1, "a", Member.State.ACTIVE, "");
  private static final Group ELSEWHERE = new Group("objects", new Scope.Region(), Set.of("b"));

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final InstantSource time = () -> now;
  private final MemoryLocalBlobs disk = new MemoryLocalBlobs(time.withZone(ZoneOffset.UTC));
  private final List<Group> groups = new ArrayList<>(GroupDirectory.of(List.of(SELF)).groups());
  private boolean silent;
  private final CountingBlobList own =
      new CountingBlobList(
          () -> {
            if (silent) {
              throw new IllegalStateException("a group has no leader");
            }
            return List.of();
          });
  private final Quarantine quarantine =
      new Quarantine(
          disk,
          new CheckedBlobList(
              own, Set.of("region", "zone/za"), () -> new GroupDirectory(groups).placingOn(SELF)),
          Optional.empty(),
          time);
  private final Sweep sweep = Sweep.inCluster(quarantine, GRACE, () -> false);

  SweepOfGroupsTest() {
    disk.blobs.put(disk.newBlobId(OptionalLong.of(1), true), List.of(new byte[1]));
  }

  private void sweepAfter(Duration pause) {
    now = now.plus(pause);
    sweep.request();
    sweep.run();
  }

  private void takeIn() {
    sweepAfter(GRACE);
    sweepAfter(GRACE.multipliedBy(2));
  }

  @Test
  void groupOfAnotherZoneIsNoObstacle() {
    groups.add(new Group("zone/zb", new Scope.Zone("zb"), Set.of("b")));
    takeIn();
    sweepAfter(Quarantine.USUAL_PERIOD);
    assertEquals(0, disk.blobs.size());
  }

  @Test
  void groupWithoutAReplicaHereStopsTheSweep() {
    groups.add(ELSEWHERE);
    takeIn();
    sweepAfter(Quarantine.USUAL_PERIOD);
    assertEquals(1, disk.blobs.size());
    assertEquals(0, quarantine.state().blobs());
    assertEquals(OptionalLong.empty(), quarantine.countUnnamedBefore(now));
  }

  @Test
  void groupThatAppearsDuringTheLastScanStopsTheDeletion() {
    takeIn();
    own.afterScan = () -> groups.add(ELSEWHERE);
    var refusal =
        assertThrows(IllegalStateException.class, () -> sweepAfter(Quarantine.USUAL_PERIOD));
    assertEquals(
        "this node may have blobs of the group objects, but no replica of its rows",
        refusal.getMessage());
    assertEquals(1, disk.blobs.size());
  }

  @Test
  void groupThatFallsSilentStopsTheDeletion() {
    takeIn();
    own.afterScan = () -> silent = true;
    assertThrows(IllegalStateException.class, () -> sweepAfter(Quarantine.USUAL_PERIOD));
    assertEquals(1, disk.blobs.size());
  }
}
