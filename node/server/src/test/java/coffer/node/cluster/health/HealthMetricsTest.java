package coffer.node.cluster.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.node.cluster.status.BlobCounts;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.HealthCondition;
import coffer.node.cluster.status.LayoutStatus;
import coffer.node.cluster.tolerance.CanFail;
import coffer.node.peer.placement.Tolerance;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class HealthMetricsTest {
  private static final List<String> LOST = List.of("BLOBS_LOST", "error");

  private static ClusterStatus status(BlobCounts blobs, HealthCondition... conditions) {
    return new ClusterStatus(
        "c1",
        false,
        0,
        List.of(),
        List.of(),
        List.of(conditions),
        blobs,
        null,
        LayoutStatus.NONE,
        List.of(),
        new CanFail(null, Tolerance.NONE, null, List.of()),
        null,
        null);
  }

  @Test
  void unknownIsNoZero() {
    var partly = new BlobCounts(2L, null, null, null, null);
    assertEquals(Map.of("degraded", 2L), HealthMetrics.blobs(partly));
    assertFalse(HealthMetrics.conditions(status(partly)).containsKey(LOST));
    assertEquals(
        0L, HealthMetrics.conditions(status(new BlobCounts(0L, 0L, 0L, 0L, 0L))).get(LOST));
  }

  @Test
  void lossesOfOneGroupShowWhileAnotherIsUnknown() {
    var lost = new HealthCondition("BLOBS_LOST", HealthCondition.Severity.ERROR, 5, "", "");
    var series =
        HealthMetrics.conditions(status(new BlobCounts(null, null, null, null, null), lost));
    assertEquals(5L, series.get(LOST));
  }
}
