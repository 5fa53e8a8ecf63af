package coffer.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.simulation.cluster.IndexPlan;
import coffer.simulation.fault.Fault;
import coffer.simulation.jvm.Internals;
import coffer.simulation.jvm.PatchedJvm;
import coffer.simulation.jvm.Site;
import coffer.simulation.limit.Limit;
import coffer.simulation.limit.Period;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what the simulation does outside its own JVM. */
final class ScenarioTest {
  private static Scenario scenario(String arguments) {
    var options = Options.parse(List.of(arguments.split(" ")));
    return Scenario.of(options.seeds().getFirst(), options, Optional.empty());
  }

  @Test
  void everyPatchNamesAnExistingMethod() throws IOException {
    var renamed = new Site("java.lang.Thread#begin", Site.Point.START);
    var sites = new ArrayList<>(Simulation.sites(List.of(PastBug.values())));
    sites.add(renamed);
    assertEquals(List.of(renamed), PatchedJvm.unmatched(sites));
  }

  @Test
  void everyPeriodNamesAnExistingConstant() {
    for (var field : Period.fields()) {
      var names = field.split("\\.", 2);
      var type = Internals.type(names[0].replace('/', '.'));
      assertEquals(Duration.class, Internals.field(type, names[1]).getType(), field);
    }
  }

  @Test
  void replayArgumentsGiveTheShortenedScenario() {
    var whole = scenario("seeds=7 nodes=4");
    var options = Options.parse(List.of("seeds=1-9", "nodes=4"));
    for (var fewer : List.of(whole.with(whole.steps().subList(2, 4)), whole.with(List.of()))) {
      assertEquals(fewer, scenario(options.replaying(fewer, Optional.empty())));
    }
  }

  @Test
  void seedsCoverAllFaultsAndSizes() {
    var all = IntStream.range(0, 5_000).mapToObj(seed -> scenario("seeds=" + seed)).toList();
    var faults = all.stream().flatMap(one -> one.steps().stream()).map(Scenario.Step::fault);
    assertEquals(Set.of(Fault.values()), faults.collect(Collectors.toSet()));
    var small = all.stream().flatMap(one -> one.setup().shrinking().limits().keySet().stream());
    assertEquals(Set.copyOf(Limit.of(Limit.Span.RUN)), small.collect(Collectors.toSet()));
    var sizes = all.stream().mapToInt(one -> one.setup().nodes()).summaryStatistics();
    assertEquals(List.of(3, 30), List.of(sizes.getMin(), sizes.getMax()));
  }

  @Test
  void aSeedWithoutIndexNodesIsTheSameWithTheOptionOff() {
    var plans = EnumSet.noneOf(IndexPlan.class);
    for (int seed = 0; seed < 100; seed++) {
      var chosen = scenario("seeds=" + seed);
      var off = scenario("index=off seeds=" + seed);
      plans.add(chosen.setup().index());
      assertEquals(chosen.setup().index() == IndexPlan.OFF, chosen.equals(off));
      assertEquals(off, scenario("bugs=all seeds=" + seed));
      assertFalse(off.steps().stream().anyMatch(step -> step.fault().needsIndexNodes()));
    }
    assertEquals(EnumSet.allOf(IndexPlan.class), plans);
  }

  @Test
  void seedsTakeTurnsWithTheListedSizes() {
    var sizes = Stream.of(3, 4, 5).map(seed -> scenario("nodes=3-5 seeds=" + seed).setup().nodes());
    assertEquals(List.of(3, 4, 5), sizes.toList());
  }

  @Test
  void batchesHaveAllSeedsAndTheOtherArguments() {
    assertEquals(
        List.of(List.of("nodes=4", "seeds=1,2"), List.of("nodes=4", "seeds=3")),
        Options.parse(List.of("seeds=1-3", "nodes=4")).batches(2));
  }

  @Test
  void mistypedArgumentsAreRefused() {
    for (var wrong : List.of("seed=1", "seeds", "seeds=9-1", "faults=KIL", "index=yes")) {
      assertThrows(IllegalArgumentException.class, () -> scenario(wrong), wrong);
    }
  }

  @Test
  void shorteningKeepsTheStepsThatMatter() {
    var steps = IntStream.range(0, 60).boxed().toList();
    var causes = List.of(7, 41);
    assertEquals(causes, Shortening.of(steps, 40, fewer -> fewer.containsAll(causes)));
    assertEquals(steps, Shortening.of(steps, 0, _ -> true));
  }
}
