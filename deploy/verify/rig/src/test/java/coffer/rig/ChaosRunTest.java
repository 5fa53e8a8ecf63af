package coffer.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.lab.cluster.ClusterUnderTest;
import coffer.rig.check.Finding;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ChaosRunTest {
  private static List<String> failedChecks(List<String> hungStops, List<String> violations)
      throws IOException {
    var answers = Map.of("hungStops", hungStops, "violations", Optional.of(violations));
    var cluster =
        (ClusterUnderTest)
            Proxy.newProxyInstance(
                ClusterUnderTest.class.getClassLoader(),
                new Class<?>[] {ClusterUnderTest.class},
                (_, method, _) -> answers.get(method.getName()));
    return ChaosRun.ofNodes(cluster).stream()
        .filter(finding -> !finding.passes())
        .map(Finding::check)
        .toList();
  }

  @Test
  void hungStopFailsTheRun() throws IOException {
    assertEquals(List.of(), failedChecks(List.of(), List.of()));
    assertEquals(
        List.of("nodes stop on SIGTERM"), failedChecks(List.of("a was killed"), List.of()));
  }

  @Test
  void violatedInvariantFailsTheRun() throws IOException {
    assertEquals(
        List.of("no node finds an invariant violated"),
        failedChecks(List.of(), List.of("a.log: invariant violated")));
  }
}
