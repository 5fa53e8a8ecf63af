package coffer.rig.fault;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Which of the requested kinds were injected how often, and why others were not. For any thread.
 */
final class FaultTally {
  private final List<FaultKind> requested;
  private final int turns;
  private final Map<FaultKind, Integer> counts = new EnumMap<>(FaultKind.class);
  private final Map<FaultKind, String> leftOut = new EnumMap<>(FaultKind.class);

  /**
   * @param turns how often each kind must be injected
   */
  FaultTally(List<FaultKind> requested, int turns) {
    this.requested = List.copyOf(requested);
    this.turns = turns;
  }

  synchronized void injected(FaultKind kind) {
    counts.merge(kind, 1, Integer::sum);
  }

  synchronized void leftOut(FaultKind kind, String why) {
    leftOut.putIfAbsent(kind, why);
  }

  /** See {@link FaultSchedule#counts}. */
  synchronized Map<String, Integer> counts() {
    var words = new TreeMap<String, Integer>();
    for (var kind : requested) {
      // 0 if it had no turn; notInjected() reports kinds that cannot be injected.
      if (counts.containsKey(kind) || !leftOut.containsKey(kind)) {
        words.put(kind.word(), counts.getOrDefault(kind, 0));
      }
    }
    return words;
  }

  /** See {@link FaultSchedule#notInjected}. */
  synchronized Map<String, String> notInjected() {
    var words = new TreeMap<String, String>();
    for (var kind : requested) {
      int count = counts.getOrDefault(kind, 0);
      if (count < turns) {
        var why = leftOut.getOrDefault(kind, "had no turn");
        words.put(
            kind.word(), count == 0 ? why : "after %d of %d: %s".formatted(count, turns, why));
      }
    }
    return words;
  }
}
