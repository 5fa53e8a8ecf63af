package coffer.rig.health;

import coffer.lab.cluster.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What some nodes did and reported while they were overloaded or starved, and what is wrong. */
public final class Strain {
  private static final Set<String> TRUE_CONDITIONS = Set.of("OVERLOADED", "NODES_SLOW");

  private final List<NodeId> nodes;
  private final List<HealthReport> reports;
  private final List<NodeId> restarted;
  private final long elections;

  /**
   * @param restarted the nodes that ended, or restarted within their process
   */
  Strain(List<NodeId> nodes, List<HealthReport> reports, List<NodeId> restarted, long elections) {
    this.nodes = List.copyOf(nodes);
    this.reports = List.copyOf(reports);
    this.restarted = List.copyOf(restarted);
    this.elections = elections;
  }

  /**
   * Returns the offences of nodes that were slow: none may restart, or be taken for dead.
   *
   * @param killed the number of other nodes that were really dead
   */
  public List<String> offencesWhenSlow(int killed) {
    var offences = new ArrayList<String>();
    restarted.forEach(node -> offences.add(node + " has ended or restarted"));
    first("a running node is reported dead", report -> report.silentNodes() > killed)
        .ifPresent(offences::add);
    for (var node : nodes) {
      if (reports.stream().noneMatch(report -> report.node().equals(node))) {
        offences.add(node + " never answered for its health");
      }
    }
    return offences;
  }

  /** Returns the offences of nodes that had too many clients, and no other fault. */
  public List<String> offencesWhenBusy() {
    var offences = new ArrayList<>(offencesWhenSlow(0));
    if (elections > 0) {
      offences.add(elections + " elections");
    }
    first("not ready", report -> !report.ready()).ifPresent(offences::add);
    first("a false condition", report -> !TRUE_CONDITIONS.containsAll(report.alarms()))
        .ifPresent(offences::add);
    return offences;
  }

  private Optional<String> first(String what, Predicate<HealthReport> wrong) {
    var found = reports.stream().filter(wrong).toList();
    return found.stream()
        .findFirst()
        .map(report -> "%s, in %d reports; the first: %s".formatted(what, found.size(), report));
  }

  @Override
  public String toString() {
    var alarms = reports.stream().flatMap(report -> report.alarms().stream()).distinct().sorted();
    return "%d reports with %s, %d elections".formatted(reports.size(), alarms.toList(), elections);
  }
}
