package coffer.node.index.record;

import coffer.node.planner.Coding;
import coffer.node.planner.OutPolicy.Verdict;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What layouts are planned from, beside the members. It is stored, so that the next leader plans
 * alike, also for nodes that it has never heard from.
 *
 * @param revision rises by one with each change of this or of a layout; 0 before the first
 * @param coding empty until an operator has chosen
 * @param capacities the last that mattered, by node id
 * @param absent the nodes that are out, and those that would be if something did not prevent it
 * @param maintenance until when a node is not to be put out, by node id or {@link #ALL_NODES}
 */
public record LayoutBasis(
    long revision,
    Optional<Coding> coding,
    Map<String, NodeCapacity> capacities,
    Map<String, Verdict> absent,
    Map<String, Instant> maintenance) {
  public static final String ALL_NODES = "*";
  public static final LayoutBasis NONE =
      new LayoutBasis(0, Optional.empty(), Map.of(), Map.of(), Map.of());

  public LayoutBasis {
    capacities = Map.copyOf(capacities);
    absent = Map.copyOf(absent);
    maintenance = Map.copyOf(maintenance);
  }

  /** The ids of the nodes whose data is rebuilt on the others. */
  public Set<String> out() {
    return absent.keySet().stream()
        .filter(nodeId -> absent.get(nodeId) == Verdict.OUT)
        .collect(Collectors.toUnmodifiableSet());
  }

  public LayoutBasis next() {
    return new LayoutBasis(revision + 1, coding, capacities, absent, maintenance);
  }

  public LayoutBasis withCoding(Coding chosen) {
    return new LayoutBasis(revision, Optional.of(chosen), capacities, absent, maintenance);
  }

  public LayoutBasis withCapacities(Map<String, NodeCapacity> measured) {
    return new LayoutBasis(revision, coding, measured, absent, maintenance);
  }

  public LayoutBasis withAbsent(Map<String, Verdict> verdicts) {
    return new LayoutBasis(revision, coding, capacities, verdicts, maintenance);
  }

  public LayoutBasis withMaintenance(Map<String, Instant> ends) {
    return new LayoutBasis(revision, coding, capacities, absent, ends);
  }
}
