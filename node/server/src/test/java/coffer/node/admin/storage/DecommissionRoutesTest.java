package coffer.node.admin.storage;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.admin.AdminException;
import coffer.node.admin.storage.DecommissionRoutes.Progress;
import coffer.node.cluster.report.DiskRoom;
import coffer.node.cluster.status.BlobCounts;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.HealthCondition;
import coffer.node.cluster.status.LayoutStatus;
import coffer.node.cluster.tolerance.CanFail;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Tolerance;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DecommissionRoutesTest {
  @Test
  void lastNodeOfAZoneLeavesAfterTheOthersAndThatOfTheClusterNever() {
    var first = member("a", "zone1-az1").in(Member.State.LEAVING);
    var second = member("b", "zone1-az1");
    var alone = member("c", "zone2");
    var members = List.of(first, second, alone);
    assertDoesNotThrow(() -> ZoneRemoval.requireOrderly(first, members));
    assertDoesNotThrow(() -> ZoneRemoval.requireOrderly(alone, members));
    assertThrows(AdminException.class, () -> ZoneRemoval.requireOrderly(second, members));
    assertThrows(
        AdminException.class, () -> ZoneRemoval.requireOrderly(alone, List.of(first, alone)));
  }

  @Test
  void lostBlobsHoldUpNoNodeThatAnswers() {
    assertEquals(new Remainder(false, 0, 2, 0), hashed(true, 2, 2, List.of()));
    assertEquals(1, hashed(true, 3, 2, List.of()).left());
    // The other node lacks three shards of each.
    assertEquals(
        new Remainder(false, 0, 2, 0), laidOut(true, false, new BlobCounts(0L, 0L, 2L, 0L, 0L), 6));
  }

  @Test
  void nodeThatIsDownLeavesUnreadableBlobsBehindOnlyWithConsent() {
    assertEquals(new Remainder(false, 0, 0, 2), hashed(false, 2, 2, List.of()));
    assertEquals(
        new Remainder(false, 0, 0, 3),
        laidOut(false, false, new BlobCounts(0L, 2L, 1L, 0L, 0L), 9));
    var stranded = new Progress(false, 0, 0, 3, List.of());
    var refused =
        assertThrows(
            AdminException.class, () -> DecommissionRoutes.requireReady(stranded, "a", false));
    assertTrue(String.valueOf(refused.getMessage()).contains("3 blobs cannot be read"));
    assertDoesNotThrow(() -> DecommissionRoutes.requireReady(stranded, "a", true));
  }

  @Test
  void consentToALossDoesNotHurryTheFinish() {
    for (var early :
        List.of(
            new Progress(false, 1, 0, 0, List.of()),
            new Progress(false, 0, 0, 0, List.of("another node is slow")))) {
      var refused =
          assertThrows(
              AdminException.class, () -> DecommissionRoutes.requireReady(early, "a", true));
      assertEquals(DecommissionRoutes.NOT_READY, refused.code());
    }
  }

  @Test
  void nodeThatCannotTellWhatItLacksHoldsUpTheRemoval() {
    assertEquals(0, hashed(false, 0, 0, List.of()).left());
    var unknown = new HealthCondition("BLOBS_UNKNOWN", HealthCondition.Severity.UNKNOWN, 1, "", "");
    assertEquals(1, hashed(false, 0, 0, List.of(unknown)).left());
  }

  @Test
  void nodeLeavesOnceItHasNoSlotAndItsPiecesAreRebuilt() {
    var none = new BlobCounts(0L, 0L, 0L, 0L, 0L);
    assertEquals(new Remainder(true, 1, 0, 0), laidOut(true, true, none, 0));
    assertEquals(0, laidOut(true, false, none, 0).left());
    // The census knows before the other node has compared.
    assertEquals(4, laidOut(false, false, new BlobCounts(4L, 0L, 0L, 0L, 0L), 0).left());
    assertEquals(0, laidOut(false, false, new BlobCounts(0L, 0L, 0L, 0L, 50L), 50).left());
  }

  private static Remainder hashed(
      boolean alive, long missing, long lost, List<HealthCondition> conditions) {
    var nodes = List.of(node("leaving", alive, 0), node("staying", true, missing));
    var blobs = new BlobCounts(0L, 0L, lost, 0L, 0L);
    return Remainder.of(
        new ClusterStatus(
            "",
            false,
            0,
            nodes,
            List.of(),
            conditions,
            blobs,
            null,
            LayoutStatus.NONE,
            List.of(),
            new CanFail(null, Tolerance.NONE, null, List.of()),
            null,
            null),
        "leaving");
  }

  private static Remainder laidOut(boolean alive, boolean placed, BlobCounts blobs, long missing) {
    var nodes = List.of(node("leaving", alive, 0), node("staying", true, missing));
    var scope =
        new LayoutStatus.Placed("region", 2, null, 1, List.of(placed ? "leaving" : "staying"));
    var layout = new LayoutStatus("auto", List.of(scope), List.of(), List.of(), List.of());
    long incomplete =
        Stream.of(blobs.degraded(), blobs.unavailable(), blobs.lost(), blobs.moving())
            .mapToLong(count -> Objects.requireNonNull(count))
            .sum();
    return Remainder.of(
        new ClusterStatus(
            "",
            false,
            incomplete,
            nodes,
            List.of(),
            List.of(),
            blobs,
            null,
            layout,
            List.of(),
            new CanFail(null, Tolerance.NONE, null, List.of()),
            null,
            null),
        "leaving");
  }

  private static ClusterStatus.Node node(String id, boolean alive, long missing) {
    return new ClusterStatus.Node(
        id,
        "zone",
        "",
        alive,
        "LEAVING",
        missing,
        0,
        0,
        0,
        0,
        false,
        false,
        new DiskRoom(1, 1),
        List.of(),
        List.of(),
        false,
        null);
  }

  private static Member member(String id, String zone) {
    return new Member(id, zone, "127.0.0.1", 7350, id, Member.State.ACTIVE, "http://127.0.0.1");
  }
}
