package coffer.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.FolderTree;
import coffer.lab.cluster.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Half a minute of the most frequent faults in a zone of three nodes, with events. */
final class ShortRunIT {
  /** Its schedule has one fault of each kind; the pause is longer than a leader's lease. */
  private static final long SEED = 13;

  /** Kept, so that the logs of the nodes can be read. */
  private static final Path FOLDER = Path.of("target", "short-run").toAbsolutePath();

  @Test
  void shortRunFindsNoViolation() throws Exception {
    FolderTree.delete(FOLDER);
    var options =
        RunOptions.ofStarted(
            SEED,
            Duration.ofSeconds(30),
            0,
            List.of("kill", "pause", "restart", "isolate"),
            new Topology(1, 3),
            8,
            30,
            true,
            FOLDER);
    try (var cluster = LocalTestBed.start(options);
        var faults = LocalTestBed.faults(cluster, options)) {
      var verdict =
          new ChaosRun(options, cluster, faults, Duration.ofMinutes(2)).judge("of this checkout");
      System.out.println(verdict.page());
      System.out.println(String.join("\n", faults.log()));
      assertTrue(verdict.holds(), verdict::page);
      var injected = faults.counts().values().stream().mapToInt(Integer::intValue).sum();
      assertTrue(injected >= 1, "no fault had its turn");
      assertEquals(Set.of(), faults.notInjected().keySet());
    }
    assertEquals(
        1 + linesWith("events.log", "begin site-killed"),
        linesWith("second-site/logs/z1n1.log", "coffer ready"),
        "the second site must serve between two kills, or nothing is replicated under faults");
  }

  private static long linesWith(String file, String text) throws IOException {
    return Files.readAllLines(FOLDER.resolve(file)).stream()
        .filter(line -> line.contains(text))
        .count();
  }
}
