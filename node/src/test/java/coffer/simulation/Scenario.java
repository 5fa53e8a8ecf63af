package coffer.simulation;

import coffer.simulation.cluster.IndexPlan;
import coffer.simulation.cluster.Setup;
import coffer.simulation.fault.Fault;
import coffer.simulation.limit.Shrinking;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** What a seed decides before its run begins. */
record Scenario(long seed, Setup setup, List<Step> steps) {
  private static final int STEPS = 60;
  private static final int STEPS_PER_ROUND = 20;

  /**
   * One fault. It makes its choices from a seed of its own, so it stays the same without the
   * others.
   *
   * @param round the cluster must recover between two rounds
   * @param pause before the next step begins, whether or not this one has ended
   */
  record Step(int number, int round, Fault fault, long seed, Duration duration, Duration pause) {}

  /** Each seed uses only some kinds of faults, so that these meet each other often. */
  static Scenario of(long seed, Options options, Optional<PastBug> bug) {
    var random = new SplittableRandom(seed);
    var forSetup = random.split();
    var kinds = new ArrayList<>(options.faults(bug));
    kinds.removeIf(Fault::needsIndexNodes);
    Collections.shuffle(kinds, random);
    kinds.subList(Math.min(kinds.size(), random.nextInt(4, 16)), kinds.size()).clear();
    var forLimits = new SplittableRandom(Long.reverse(seed));
    if (options.faults(bug).contains(Fault.FULL_QUEUES)
        && !kinds.contains(Fault.FULL_QUEUES)
        && forLimits.nextInt(3) == 0) {
      // Half of all seeds then have small limits, since there are many to reach.
      kinds.add(Fault.FULL_QUEUES);
    }
    var shrinking =
        Shrinking.random(
            forLimits,
            kinds.contains(Fault.FULL_QUEUES),
            kinds.contains(Fault.ROLLING_RESTART) || kinds.contains(Fault.NEW_MACHINES));
    var setup =
        Setup.random(
            forSetup, options.number("nodes", seed), options.number("zones", seed), shrinking);
    var forIndex = new SplittableRandom(Long.reverse(~seed));
    var plan = options.index(forIndex);
    if (plan != IndexPlan.OFF) {
      setup = setup.with(plan, forIndex);
      options.faults(bug).stream().filter(Fault::needsIndexNodes).forEach(kinds::add);
    }
    int pauseMillisMax = 1_500 << random.nextInt(3);
    var steps = new ArrayList<Step>();
    int round = 0;
    for (int number = 1; number <= STEPS && !kinds.isEmpty(); number++) {
      var fault = kinds.get(random.nextInt(kinds.size()));
      boolean alone = fault.overlap() == Fault.Overlap.NONE;
      round += alone || random.nextInt(STEPS_PER_ROUND) == 0 ? 1 : 0;
      var duration = Duration.ofMillis(random.nextInt(500 << random.nextInt(8)));
      steps.add(
          new Step(
              number,
              round,
              fault,
              random.nextLong(),
              duration,
              Duration.ofMillis(random.nextInt(pauseMillisMax))));
      if (alone) {
        // It meets no other fault, so a repetition would show little.
        kinds.remove(fault);
        round++;
      }
    }
    steps.removeIf(step -> !options.includesStep(step.number()));
    return new Scenario(seed, setup, steps);
  }

  Scenario with(List<Step> fewer) {
    return new Scenario(seed, setup, fewer);
  }
}
