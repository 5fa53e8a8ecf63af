package coffer.rig.fault;

import coffer.lab.cluster.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A planned fault.
 *
 * @param targets the affected nodes; empty if chosen when the fault begins
 * @param start time since the start of the schedule
 * @param duration time until it is reverted
 * @param parameters of the kind; see {@link ScheduleGenerator}
 */
public record Fault(
    FaultKind kind,
    List<NodeId> targets,
    Duration start,
    Duration duration,
    Map<String, String> parameters) {

  public Fault {
    targets = List.copyOf(targets);
    // Sorted, so that equal schedules have equal texts.
    parameters = java.util.Collections.unmodifiableMap(new TreeMap<>(parameters));
  }

  public Duration end() {
    return start.plus(duration);
  }

  public String parameter(String name) {
    var value = parameters.get(name);
    if (value == null) {
      throw new IllegalArgumentException(kind + " has no " + name);
    }
    return value;
  }

  public long number(String name) {
    return Long.parseLong(parameter(name));
  }

  @Override
  public String toString() {
    var text = new StringBuilder(kind.word());
    targets.forEach(node -> text.append(' ').append(node));
    parameters.forEach((name, value) -> text.append(' ').append(name).append('=').append(value));
    return text.append(" for ").append(duration.toMillis()).append(" ms").toString();
  }
}
