package coffer.simulation.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.check.CheckEvent;
import coffer.node.cluster.status.BlobCounts;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.ConditionKind;
import coffer.node.cluster.status.HealthCondition;
import coffer.node.cluster.status.LayoutStatus;
import coffer.node.cluster.tolerance.CanFail;
import coffer.node.index.log.ReplicatedLog.Leadership;
import coffer.node.peer.placement.Tolerance;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ObjectionsTest {
  private static final Tolerance ONE = new Tolerance(0, 1, 1);
  private static final CanFail MET = new CanFail(ONE, ONE, null, List.of());
  private static final ClusterStatus HEALTHY = status(MET, 0L);
  private static final ClusterStatus LOST = status(MET, 1L, ConditionKind.BLOBS_LOST);

  private static ClusterStatus status(
      CanFail canFail, @Nullable Long lost, ConditionKind... kinds) {
    var conditions =
        Stream.of(kinds).map(kind -> new HealthCondition(kind.name(), kind.severity(), 1, "", ""));
    var absent = List.of(new LayoutStatus.Absent("away", true, ""));
    return new ClusterStatus(
        "cluster",
        true,
        0,
        List.of(),
        List.of(),
        conditions.toList(),
        new BlobCounts(0L, 0L, lost, 0L, 0L),
        null,
        new LayoutStatus(null, List.of(), absent, List.of(), List.of()),
        List.of(),
        canFail,
        null,
        null);
  }

  private static void assertCount(int expected, List<String> objections) {
    assertEquals(expected, objections.size(), objections::toString);
  }

  @Test
  void conditionsAndLowOrUnknownToleranceAreFound() {
    assertCount(0, Objections.toHealth(HEALTHY));
    assertCount(1, Objections.toHealth(LOST));
    for (var low :
        List.of(
            new CanFail(null, ONE, null, List.of()),
            new CanFail(Tolerance.NONE, ONE, "a node is down", List.of()))) {
      assertCount(1, Objections.toHealth(status(low, 0L)));
    }
  }

  @Test
  void reportedLossIsFound() {
    assertCount(0, Objections.toLoss(HEALTHY));
    assertCount(1, Objections.toLoss(LOST));
  }

  @Test
  void shardsThatOneNodeMissesOrHasNotCountedAreFound() {
    assertCount(0, Objections.toReturnOfShards(Map.of("a", HEALTHY, "b", HEALTHY)));
    assertCount(2, Objections.toReturnOfShards(Map.of("a", HEALTHY, "b", LOST)));
    assertCount(1, Objections.toReturnOfShards(Map.of("a", HEALTHY, "b", status(MET, null))));
  }

  @Test
  void damageAndEmptyChecksAreFound() {
    var sound = new CheckEvent.Progress(1, 1, 1, 0);
    var end = new CheckEvent.End();
    assertCount(0, Objections.toDeepCheck(List.of(sound, end)));
    assertCount(1, Objections.toDeepCheck(List.of(end)));
    assertCount(1, Objections.toDeepCheck(List.of(new CheckEvent.Progress(1, 1, 1, 1), end)));
    assertCount(1, Objections.toDeepCheck(List.of(new CheckEvent.Gap("a node is down"), sound)));
  }

  @Test
  void endlessRepairIsFound() {
    assertCount(0, Objections.toRest(0, HEALTHY));
    assertCount(1, Objections.toRest(1, HEALTHY));
    assertCount(1, Objections.toRest(0, LOST));
  }

  @Test
  void lostNodeThatServesOrFailsForAnotherReasonIsFound() {
    assertCount(0, Objections.toFence(false, "this node is fenced: it was removed"));
    assertCount(1, Objections.toFence(true, "this node is fenced: it was removed"));
    assertCount(1, Objections.toFence(false, "no leader has answered"));
  }

  @Test
  void deposedOrReelectedLeaderIsFound() {
    var leading = new Leadership(true, 1);
    assertCount(0, Objections.toElection(leading, leading));
    assertCount(1, Objections.toElection(leading, new Leadership(false, 1)));
    assertCount(1, Objections.toElection(leading, new Leadership(true, 2)));
  }

  @Test
  void timersThatNeverEndAreFound() {
    assertCount(0, Objections.toKeptGarbage(List.of("old"), List.of("new")));
    assertCount(1, Objections.toKeptGarbage(List.of("old"), List.of("old", "new")));
    assertCount(0, Objections.toMissingVerdict(HEALTHY, "away"));
    assertCount(1, Objections.toMissingVerdict(HEALTHY, "other"));
  }
}
