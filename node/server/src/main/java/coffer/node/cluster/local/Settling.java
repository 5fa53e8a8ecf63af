package coffer.node.cluster.local;

import coffer.node.cluster.status.ConditionKind;
import coffer.node.cluster.status.HealthCondition;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The wait for the end of those health conditions that every start of a cluster brings. */
public final class Settling {
  static final Duration PAUSE = Duration.ofSeconds(1);

  /** Conditions that have not changed for this long will not end by themselves. */
  static final Duration UNCHANGED_MAX = Duration.ofSeconds(45);

  static final Duration WAIT_MAX = Duration.ofMinutes(3);

  private static final Set<ConditionKind> OF_A_START =
      EnumSet.of(
          ConditionKind.NODES_DOWN,
          ConditionKind.ZONE_DOWN,
          ConditionKind.NODES_SLOW,
          ConditionKind.NODES_CUT_OFF,
          ConditionKind.LINKS_BROKEN,
          ConditionKind.QUORUM_LOST,
          ConditionKind.NO_LEADER,
          ConditionKind.NODES_JOINING,
          ConditionKind.ZONE_SPLIT,
          ConditionKind.LAYOUT_BEHIND,
          ConditionKind.REPLICAS_BEHIND,
          ConditionKind.BLOBS_UNKNOWN);

  private Settling() {}

  /**
   * Waits until no such condition is left, or none changes any more. It does not wait for a repair,
   * which can take hours.
   *
   * @param conditions asks the cluster for its conditions; empty if it does not tell
   * @param sleep waits for a duration
   * @param progress receives a line whenever the awaited conditions change
   * @return the conditions that keep the cluster from being healthy; empty if they are unknown
   */
  public static Optional<List<HealthCondition>> await(
      Supplier<Optional<List<HealthCondition>>> conditions,
      Consumer<Duration> sleep,
      Consumer<String> progress) {
    List<String> shown = List.of();
    var unchanged = Duration.ZERO;
    for (var waited = Duration.ZERO; ; waited = waited.plus(PAUSE)) {
      var faults = conditions.get().map(Settling::faults);
      var awaited =
          faults.orElse(List.of()).stream()
              .filter(fault -> OF_A_START.contains(ConditionKind.valueOf(fault.name())))
              .map(HealthCondition::summary)
              .toList();
      unchanged = awaited.equals(shown) ? unchanged.plus(PAUSE) : Duration.ZERO;
      if (awaited.isEmpty()
          || unchanged.compareTo(UNCHANGED_MAX) >= 0
          || waited.compareTo(WAIT_MAX) >= 0) {
        return faults;
      }
      if (unchanged.isZero()) {
        progress.accept("not healthy yet. " + String.join(" ", awaited));
      }
      shown = awaited;
      sleep.accept(PAUSE);
    }
  }

  private static List<HealthCondition> faults(List<HealthCondition> all) {
    return all.stream().filter(one -> one.severity() != HealthCondition.Severity.INFO).toList();
  }
}
