package coffer.simulation.check;

import coffer.simulation.cluster.CrashPoint;
import coffer.simulation.limit.Limit;
import coffer.simulation.limit.Period;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Counts what runs have reached: faults, rare branches, crash points, limits, the ends of periods,
 * conditions of the status and warnings.
 */
public final class Coverage {
  private final Map<String, Long> counts = new TreeMap<>();

  public Coverage() {
    Stream.of(RareBranch.values()).forEach(branch -> counts.put(branch.label(), 0L));
    Stream.of(CrashPoint.values()).forEach(point -> counts.put(point.label(), 0L));
    Stream.of(Limit.values()).forEach(limit -> counts.put(limit.label(), 0L));
    Stream.of(Period.values()).forEach(period -> counts.put(period.label(), 0L));
  }

  public void reached(String what) {
    counts.merge(what, 1L, Long::sum);
  }

  long count(RareBranch branch) {
    return counts.get(branch.label());
  }

  public List<String> report() {
    return counts.entrySet().stream()
        .map(
            one ->
                "%8s  %.110s"
                    .formatted(one.getValue() == 0 ? "never" : one.getValue(), one.getKey()))
        .toList();
  }
}
