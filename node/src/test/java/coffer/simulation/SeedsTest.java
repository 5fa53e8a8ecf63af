package coffer.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.simulation.fault.Fault;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Runs the simulation. No test depends on the path that a seed takes. */
@Tag("slow")
final class SeedsTest {
  private static final String ARGUMENTS = "coffer.simulation";
  private static final String SHORT = "nodes=3 index=off faults=all steps=1-8 shorten=0";
  private static final String INDEX_FAULTS = "faults=INDEX_NODES,PASSING_BUCKET";

  /**
   * One test, because each JVM takes ten seconds to warm up. In the second JVM the seed runs after
   * a failed run, of which nothing may be left over.
   */
  @Test
  void seedsPassAndRepeatAndFindAPastBug() throws Exception {
    long seed =
        LongStream.iterate(1, next -> next + 1)
            .filter(next -> isBrief(next, 1) && isBrief(next + 1, 0) && beginsWithADownload(next))
            .findFirst()
            .orElseThrow();
    var first = output("seeds=%d-%d".formatted(seed, seed + 1));
    var second = output("seeds=%d bugs=%s".formatted(seed, PastBug.DOWNLOAD_LOSES_ITS_BLOB));

    assertEquals(2, passed(first).size(), first);
    assertEquals(passed(first).subList(0, 1), passed(second));
    assertTrue(second.contains("expected that a download outlasts its object"), second);
    assertTrue(second.contains("-Dcoffer.simulation='bugs=DOWNLOAD_LOSES_ITS_BLOB "), second);
  }

  /** It founds the group, moves the role and takes buckets through their lives, with crashes. */
  @Test
  void aSeedWithIndexNodesPasses() throws Exception {
    var output = run("seeds=1 nodes=4 zones=1 index=first steps=1-3 shorten=0 " + INDEX_FAULTS);

    assertTrue(output.contains("fault: " + Fault.PASSING_BUCKET), output);
    assertTrue(output.contains("check: a storage node was searched"), output);
  }

  private static List<Fault> faults(long seed) {
    var scenario = Scenario.of(seed, Options.parse(List.of(SHORT.split(" "))), Optional.empty());
    return scenario.steps().stream().map(Scenario.Step::fault).toList();
  }

  private static boolean beginsWithADownload(long seed) {
    return faults(seed).getFirst() == Fault.SLOW_DOWNLOAD;
  }

  /** A drill or an interrupted backup takes minutes of simulated time, and CI has one minute. */
  private static boolean isBrief(long seed, int drills) {
    var faults = faults(seed);
    return !faults.contains(Fault.BACKUP)
        && faults.stream().filter(fault -> fault.overlap() == Fault.Overlap.NONE).count() == drills;
  }

  /** The lines that have the traces. */
  private static List<String> passed(String output) {
    return output.lines().filter(line -> line.matches("seed \\d+ passed.*")).toList();
  }

  private static String output(String arguments) throws Exception {
    return run(arguments + " " + SHORT);
  }

  private static String run(String arguments) throws Exception {
    var output = new StringJoiner("\n");
    assertTrue(Simulation.run(List.of(arguments.split(" ")), output::add), output::toString);
    return output.toString();
  }

  @Test
  @EnabledIfSystemProperty(named = ARGUMENTS, matches = ".+")
  void requested() throws Exception {
    var arguments = List.of(System.getProperty(ARGUMENTS).strip().split("[ ;]+"));
    assertTrue(
        Simulation.run(arguments, System.out::println),
        "a seed has failed, or a bug was not found");
  }
}
