package coffer.node.cluster.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import coffer.node.cluster.health.RepairEstimate.Blobs;
import coffer.node.cluster.report.Activity;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The time left of a repair. */
final class RepairEstimateTest {
  private final RepairEstimate estimate = new RepairEstimate();

  private Optional<Activity> at(long second, long done, long left) {
    return estimate.next(new Blobs(done, done), new Blobs(left, left), 7, second * 1_000_000_000);
  }

  @Test
  void followsTheLastMinute() {
    assertEquals(Optional.of(new Activity("repair", 0, null, 7L, 0L)), at(0, 0, 1000));
    assertEquals(Optional.of(new Activity("repair", 50, 50L, 7L, 500L)), at(50, 500, 500));
    assertEquals(Optional.of(new Activity("repair", 55, 450L, 7L, 550L)), at(100, 550, 450));
    assertNull(at(160, 550, 450).orElseThrow().secondsLeft(), "a repair that stands has no end");
    assertEquals(Optional.empty(), at(161, 1000, 0));
    assertNull(at(162, 0, 10).orElseThrow().secondsLeft());
  }
}
