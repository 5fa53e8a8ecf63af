package coffer.simulation.cluster;

import coffer.simulation.limit.Shrinking;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;

/**
 * The shape and the settings of a cluster.
 *
 * @param drivesMax each node has between {@code drivesMin} and so many drives, of unequal sizes
 * @param logEntries after how many entries a Raft log is purged
 */
public record Setup(
    int nodes,
    int zones,
    int drivesMin,
    int drivesMax,
    int latencyMillis,
    int outAfterSeconds,
    int graceSeconds,
    int garbageIntervalSeconds,
    int quarantineSeconds,
    int logEntries,
    Shrinking shrinking,
    IndexPlan index) {

  /** Chooses mostly small clusters, which cost less and have less to spare. */
  public static Setup random(
      RandomGenerator random, OptionalInt fixedNodes, OptionalInt fixedZones, Shrinking shrinking) {
    int nodes =
        fixedNodes.orElse(
            random.nextInt(40) == 0
                ? random.nextInt(8, 31)
                : 3 + random.nextInt(random.nextInt(2, 6)));
    int drivesMax = random.nextInt(1, nodes > 7 ? 3 : 5);
    return new Setup(
        nodes,
        fixedZones.orElse(random.nextInt(3) > 0 ? 1 : 3),
        random.nextInt(1, drivesMax + 1),
        drivesMax,
        1 << random.nextInt(5),
        random.nextInt(10, 40),
        random.nextInt(20, 35),
        random.nextInt(2, 10),
        random.nextInt(60, 90),
        random.nextBoolean() ? 20_000 : 16 << random.nextInt(4),
        shrinking,
        IndexPlan.OFF);
  }

  /** The same cluster with index nodes. A blob that is wrongly taken for an orphan is soon gone. */
  public Setup with(IndexPlan plan, RandomGenerator random) {
    return new Setup(
        nodes,
        zones,
        drivesMin,
        drivesMax,
        latencyMillis,
        outAfterSeconds,
        graceSeconds,
        garbageIntervalSeconds,
        random.nextInt(1, 10),
        logEntries,
        shrinking,
        plan);
  }

  /** The text of the nodes' configuration file. */
  String configuration() {
    return """
    repair.out-after = %ds
    lifecycle { garbage-interval = %ds, garbage-grace = %ds, quarantine = %ds }
    """
        .formatted(outAfterSeconds, garbageIntervalSeconds, graceSeconds, quarantineSeconds);
  }
}
