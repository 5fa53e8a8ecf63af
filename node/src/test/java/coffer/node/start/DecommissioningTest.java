package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.BlobCounts;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.Condition;
import coffer.node.cluster.status.DiskRoom;
import coffer.node.config.StartException;
import coffer.node.peer.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

class DecommissioningTest {
  @Test
  void lastNodeOfZoneCannotLeave() {
    var members = List.of(member("a", "zone1-az1"), member("b", "zone1-az1"), member("c", "zone2"));
    assertDoesNotThrow(() -> Decommissioning.requireOthersInZone("a", members));
    var refused =
        assertThrows(StartException.class, () -> Decommissioning.requireOthersInZone("c", members));
    assertTrue(String.valueOf(refused.getMessage()).contains("only node of zone zone2"));
    var leaving = List.of(members.get(0).in(Member.State.LEAVING), members.get(1));
    assertThrows(StartException.class, () -> Decommissioning.requireOthersInZone("b", leaving));
  }

  @Test
  void lostBlobsHoldUpNoNodeThatAnswers() {
    assertEquals(0, left(true, 2, 2, List.of()));
    assertEquals(1, left(true, 3, 2, List.of()));
    assertEquals(2, left(false, 2, 2, List.of()));
  }

  @Test
  void nodeThatCannotTellWhatItLacksHoldsUpTheRemoval() {
    assertEquals(0, left(false, 0, 0, List.of()));
    var unknown = new Condition("BLOBS_UNKNOWN", Condition.Severity.UNKNOWN, 1, "", "");
    assertEquals(1, left(false, 0, 0, List.of(unknown)));
  }

  private static long left(boolean alive, long missing, long lost, List<Condition> conditions) {
    var nodes = List.of(node("leaving", alive, 0), node("staying", true, missing));
    var blobs = new BlobCounts(0L, 0L, lost, 0L, 0L);
    return Decommissioning.left(
        new ClusterStatus("", false, 0, nodes, List.of(), conditions, blobs, null, null),
        "leaving");
  }

  private static ClusterStatus.Node node(String id, boolean alive, long missing) {
    return new ClusterStatus.Node(
        id,
        "zone",
        "",
        alive,
        "",
        missing,
        0,
        0,
        0,
        0,
        false,
        false,
        new DiskRoom(1, 1),
        List.of(),
        List.of());
  }

  private static Member member(String id, String zone) {
    return new Member(id, zone, "127.0.0.1", 7350, id, Member.State.ACTIVE, "http://127.0.0.1");
  }
}
