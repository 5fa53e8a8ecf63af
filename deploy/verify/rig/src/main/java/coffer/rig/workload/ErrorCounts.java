package coffer.rig.workload;

import java.util.Map;
import java.util.TreeMap;

/** The number of errors that the SDK's retries did not hide, by kind. */
public final class ErrorCounts {
  private final Map<String, Integer> counts = new TreeMap<>();

  synchronized void add(String kind) {
    counts.merge(kind, 1, Integer::sum);
  }

  public synchronized Map<String, Integer> counts() {
    return new TreeMap<>(counts);
  }
}
