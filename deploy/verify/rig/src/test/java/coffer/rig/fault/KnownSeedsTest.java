package coffer.rig.fault;

import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.Topology;
import coffer.rig.soak.SoakPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new kind of fault must not change the runs that a seed stands for. */
final class KnownSeedsTest {
  private static String command(long firstSeed, long seed) {
    var possible = new HashMap<Topology, List<FaultKind>>();
    for (var topology : SoakPlan.TOPOLOGIES) {
      var rule = new SafetyRule(topology);
      possible.put(
          topology,
          SoakPlan.USUAL_KINDS.stream()
              .filter(kind -> kind.keepsAllWrites() && rule.obstacle(kind).isEmpty())
              .toList());
    }
    var trials = Stream.generate(new SoakPlan(firstSeed, possible, true)::next);
    return trials.filter(trial -> trial.seed() == seed).findFirst().orElseThrow().command();
  }

  @Test
  void soaksWithEventsStillGiveTheDocumentedRuns() throws IOException {
    var documented = Files.readAllLines(Path.of("README.md"));
    for (var command : List.of(command(53_000, 53_001), command(54_000, 54_004))) {
      assertTrue(documented.contains(command), command);
    }
  }
}
