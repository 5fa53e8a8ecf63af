package coffer.lab.report;

import coffer.lab.gateway.RequestRecord;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts of attempts over time. There are always the same number of slots: when the time exceeds
 * them, each becomes twice as wide. Not thread-safe.
 */
final class TimelineSlots {
  private static final int SLOTS = 600;
  private static final int ERRORS_MAX = 20;
  private static final String OTHER_ERRORS = "other";

  private long stepMillis = 100;
  private final int[] succeeded = new int[SLOTS];
  private final int[] retried = new int[SLOTS];
  private final double[] slowest = new double[SLOTS];
  private final Map<String, int[]> errors = new TreeMap<>();
  private final Set<String> failures = new HashSet<>();

  /**
   * @param at since the begin of the report
   */
  void add(Duration at, RequestRecord attempt, boolean failed) {
    long millis = Math.max(0, at.toMillis());
    while (millis / stepMillis >= SLOTS) {
      widen();
    }
    int slot = (int) (millis / stepMillis);
    if (attempt.succeeded()) {
      (attempt.attempt() > 1 ? retried : succeeded)[slot]++;
    } else {
      addError(attempt, failed, slot);
    }
    slowest[slot] = Math.max(slowest[slot], attempt.latency().toNanos() / 1e6);
  }

  private void addError(RequestRecord attempt, boolean failed, int slot) {
    var code = attempt.error();
    var known = errors.containsKey(code) || errors.size() < ERRORS_MAX ? code : OTHER_ERRORS;
    errors.computeIfAbsent(known, any -> new int[SLOTS])[slot]++;
    if (failed) {
      failures.add(known);
    }
  }

  private void widen() {
    stepMillis *= 2;
    fold(succeeded);
    fold(retried);
    errors.values().forEach(TimelineSlots::fold);
    for (int i = 0; i < SLOTS; i++) {
      int from = 2 * i;
      slowest[i] = from < SLOTS ? Math.max(slowest[from], slowest[from + 1]) : 0;
    }
  }

  private static void fold(int[] counts) {
    for (int i = 0; i < SLOTS; i++) {
      int from = 2 * i;
      counts[i] = from < SLOTS ? counts[from] + counts[from + 1] : 0;
    }
  }

  /** Returns the slots up to the end of the report. */
  Report.Timeline upTo(Duration end) {
    int length = Math.clamp(end.toMillis() / stepMillis + 1, 1, SLOTS);
    var codes = new TreeMap<String, int[]>();
    errors.forEach((code, counts) -> codes.put(code, Arrays.copyOf(counts, length)));
    return new Report.Timeline(
        stepMillis / 1000.0,
        Arrays.copyOf(succeeded, length),
        Arrays.copyOf(retried, length),
        codes,
        Arrays.copyOf(slowest, length),
        codes.keySet().stream().filter(code -> !failures.contains(code)).toList());
  }
}
