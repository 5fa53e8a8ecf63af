package coffer.simulation.limit;

import coffer.simulation.scheduler.SimulatedProcess;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The limits that are small on a node at present. Each of its processes has this as a part.
 *
 * @param small a fault may change it
 * @param report is told the label of each limit and period that the node reaches
 */
public record NodeLimits(Map<Limit, Long> small, Consumer<String> report) {
  /** The value of a limit in the calling process; empty if it has the usual one. */
  static Optional<Long> small(Limit limit) {
    return current().map(limits -> limits.small().get(limit));
  }

  static void reached(String label) {
    current().ifPresent(limits -> limits.report().accept(label));
  }

  private static Optional<NodeLimits> current() {
    return SimulatedProcess.current().find(NodeLimits.class);
  }
}
