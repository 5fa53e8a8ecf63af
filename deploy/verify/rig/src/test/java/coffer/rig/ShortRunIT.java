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
import java.util.stream.Collectors;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** One round of the most frequent faults under load. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ShortRunIT {
  /**
   * Pauses the first leader for longer than its lease, and isolates it. Then kills a node and
   * restores its snapshot, and restarts a node.
   */
  private static final long ZONE_SEED = 1_535_143;

  /** Leaves an empty mount point in place of the second drive for eight seconds, then kills. */
  private static final long DRIVE_SEED = 503;

  private static final int CLIENTS = 8;
  private static final int RATE = 30;

  /** Kept, so that the logs of the nodes can be read. */
  private static final Path FOLDER = Path.of("target", "short-run").toAbsolutePath();

  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void zoneWithEventsSurvivesFaultsOfANode() throws Exception {
    var folder = FOLDER.resolve("zone");
    var kinds = List.of("pause", "isolate", "snapshot", "restart");
    assertSurvivesEach(kinds, ZONE_SEED, new Topology(1, 3), true, folder);
    long kills = linesWith(folder.resolve("events.log"), "begin site-killed");
    assertTrue(kills > 0, "the second site was never killed");
    assertEquals(
        1 + kills,
        linesWith(folder.resolve("second-site/logs/z1n1.log"), "coffer ready"),
        "the second site must serve between two kills, or nothing is replicated under faults");
  }

  /** First, beside {@link SoakIT} in the other JVM: the zones of the long form need both cores. */
  @Test
  @Order(1)
  void nodeSurvivesADriveThatIsGoneAndAKill() throws Exception {
    assertSurvivesEach(
        List.of("drive-gone", "kill"),
        DRIVE_SEED,
        new Topology(1, 1, 6),
        false,
        FOLDER.resolve("drive"));
  }

  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void zoneSurvivesMachineAccidents() throws Exception {
    var kinds = List.of("can-fail", "snapshot", "clone", "data-folder-lost", "new-addresses");
    assertSurvivesEach(kinds, 1, new Topology(1, 3, 3), false, FOLDER.resolve("machines"));
  }

  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void zoneSurvivesOverloadAndStarvation() throws Exception {
    var kinds = List.of("overload", "overload-kill", "cpu-starved", "cpu-starved-kill");
    assertSurvivesEach(kinds, 1, new Topology(1, 3), false, FOLDER.resolve("busy"));
  }

  private static void assertSurvivesEach(
      List<String> kinds, long seed, Topology topology, boolean events, Path folder)
      throws IOException, InterruptedException {
    FolderTree.delete(folder);
    var options =
        RunOptions.ofStarted(
            seed, RunOptions.limitOf(1, kinds), 1, kinds, topology, CLIENTS, RATE, events, folder);
    var verdict = LocalTestBed.run(options, Duration.ofMinutes(2));
    System.out.println(verdict.page());
    System.out.println(Files.readString(folder.resolve("faults.log")));
    assertTrue(verdict.holds(), verdict::page);
    assertEquals(kinds.stream().collect(Collectors.toMap(kind -> kind, _ -> 1)), verdict.faults());
  }

  private static long linesWith(Path file, String text) throws IOException {
    return Files.readAllLines(file).stream().filter(line -> line.contains(text)).count();
  }
}
