package coffer.lab.fault;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.ProductCommand;
import coffer.lab.cluster.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Faults of a node that the injector's caller stops and starts too, as the rig does. */
@Order(1)
@Timeout(300)
final class FaultInjectorIT {
  private static final NodeId NODE = new NodeId(1, 1);

  /** Several of the checks by which an injector with restarts would find the node. */
  private static final Duration UNNOTICED = Duration.ofSeconds(1);

  @Test
  void faultsActOnTheProcessThatRunsNow(@TempDir Path folder) throws Exception {
    var product = ProductCommand.of(Path.of("../..").toAbsolutePath().normalize()).small();
    var settings =
        new LocalCluster.Settings(
            new Topology(1, 1), folder, product, Optional.empty(), 0, Map.of(), false);
    try (var cluster = LocalCluster.start(settings);
        var injector = FaultInjector.withoutRestarts(cluster)) {
      cluster.kill(NODE);
      Thread.sleep(UNNOTICED);
      assertFalse(cluster.alive(NODE));
      assertThrows(IOException.class, () -> injector.begin(new Fault.NodePaused(NODE)));

      var firstKill = injector.begin(new Fault.NodeKilled(NODE)).orElseThrow();
      cluster.launch(NODE);
      var pause = injector.begin(new Fault.NodePaused(NODE)).orElseThrow();
      assertFalse(cluster.running(NODE));
      pause.undo();
      assertTrue(cluster.running(NODE));

      var secondKill = injector.begin(new Fault.NodeKilled(NODE)).orElseThrow();
      assertFalse(cluster.alive(NODE));
      firstKill.undo();
      assertFalse(cluster.alive(NODE));
      secondKill.undo();
      assertTrue(cluster.alive(NODE));
    }
  }
}
