package coffer.bench.slow;

import java.time.Duration;
import java.util.Set;

/**
 * The amount of work for each store.
 *
 * @param downloads the number of slow downloads, and of paused ones
 * @param objects the number of objects that the downloads share
 * @param length how long each slow transfer takes if it never waits for the store
 * @param turns how often fast transfers are measured beside paused downloads
 * @param turn how long fast PUTs run at a time, and how long fast GETs do
 * @param connections the number of fast transfers at a time
 */
public record SlowPlan(
    Set<Scenario> scenarios,
    int downloads,
    int uploads,
    int objects,
    Duration length,
    int turns,
    Duration turn,
    int connections,
    Duration warmUp) {
  public SlowPlan {
    scenarios = Set.copyOf(scenarios);
  }

  /** Whether the slow downloads run, which two scenarios share. */
  public boolean hasSlowDownloads() {
    return scenarios.contains(Scenario.DOWNLOADS) || scenarios.contains(Scenario.READS);
  }
}
