package coffer.node.cluster.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.status.HealthCondition;
import coffer.node.cluster.status.HealthCondition.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

final class SettlingTest {
  private final List<String> lines = new ArrayList<>();
  private Duration waited = Duration.ZERO;

  private static List<HealthCondition> one(String name, Severity severity, long count) {
    return count == 0
        ? List.of()
        : List.of(new HealthCondition(name, severity, count, count + " left.", ""));
  }

  private List<HealthCondition> await(LongFunction<List<HealthCondition>> bySecond) {
    return Settling.await(
            () -> Optional.of(bySecond.apply(waited.toSeconds())),
            pause -> waited = waited.plus(pause),
            lines::add)
        .orElseThrow();
  }

  @Test
  void showsEachChangeUntilTheClusterIsHealthy() {
    assertEquals(
        List.of(), await(second -> one("NODES_JOINING", Severity.WARNING, 2 - second / 3)));
    assertEquals(List.of("not healthy yet. 2 left.", "not healthy yet. 1 left."), lines);
    assertEquals(Duration.ofSeconds(6), waited);
  }

  @Test
  void reportsARepairWithoutWaitingForIt() {
    var degraded = one("BLOBS_DEGRADED", Severity.WARNING, 9);
    assertEquals(degraded, await(_ -> degraded));
    assertEquals(List.of(), await(_ -> one("STRICT_MODE", Severity.INFO, 3)));
    assertEquals(Duration.ZERO, waited);
  }

  @Test
  void givesUpOnAConditionThatStays() {
    var down = one("NODES_DOWN", Severity.WARNING, 1);
    assertEquals(down, await(_ -> down));
    assertEquals(Settling.UNCHANGED_MAX, waited);
  }

  @Test
  void givesUpOnConditionsThatKeepChanging() {
    assertEquals(1, await(second -> one("NODES_SLOW", Severity.WARNING, 1 + second % 2)).size());
    assertEquals(Settling.WAIT_MAX, waited);
  }

  @Test
  void clusterThatDoesNotTellIsNotCalledHealthy() {
    assertEquals(Optional.empty(), Settling.await(Optional::empty, _ -> {}, lines::add));
  }
}
