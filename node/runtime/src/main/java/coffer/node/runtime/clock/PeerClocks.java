package coffer.node.runtime.clock;

import java.util.HashMap;
import java.util.Map;

/**
 * The clocks of the other nodes, as evidence about this node's. Nodes that report no time, or have
 * stopped doing so, do not count. For one thread.
 */
final class PeerClocks {
  private static final long SILENT_MS = 30_000;

  private final Map<String, Observed> observed = new HashMap<>();

  private record Observed(ClockReading reading, long uptime) {}

  void observe(String node, ClockReading reading, long uptime) {
    if (reading.now() > 0) {
      observed.put(node, new Observed(reading, uptime));
    }
  }

  /** Forgets nodes that have not reported for a while. */
  void forgetSilent(long uptime) {
    observed.values().removeIf(each -> uptime - each.uptime > SILENT_MS);
  }

  private int count(long uptime, java.util.function.Predicate<ClockReading> which) {
    return (int)
        observed.values().stream()
            .filter(each -> which.test(each.reading.after(uptime - each.uptime)))
            .count();
  }

  /** Whether at least half of all clocks, including this one, disagree with {@code clock}. */
  boolean contradict(long clock, long uptime) {
    return 2 * count(uptime, other -> !ClockReading.near(other.now(), clock)) > observed.size();
  }

  /**
   * Whether a majority of the nodes, not counting this one's vote, have witnessed the time {@code
   * clock}.
   */
  boolean witnessed(long clock, long uptime) {
    return 2 * count(uptime, other -> other.confirms(clock)) > observed.size() + 1;
  }

  /** The highest number of confirmations among nodes that have witnessed the time {@code clock}. */
  int confirmations(long clock, long uptime) {
    return observed.values().stream()
        .map(each -> each.reading.after(uptime - each.uptime))
        .filter(other -> other.confirms(clock))
        .mapToInt(ClockReading::confirmations)
        .max()
        .orElse(0);
  }
}
