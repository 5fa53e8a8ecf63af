package coffer.node.cluster.tolerance;

import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.Reports;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Tolerance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that fail together, since they run on one machine or keep data on one file system. A
 * node that reports no machine is taken to share nothing. Pure.
 */
final class SharedHardware {
  private final List<Set<Member>> byMachine;
  private final List<Set<Member>> byFileSystem;

  SharedHardware(List<Member> nodes, Reports reports) {
    byMachine = sharing(nodes, reports, DriveReport::machine);
    byFileSystem = sharing(nodes, reports, DriveReport::commonFileSystem);
  }

  private static List<Set<Member>> sharing(
      List<Member> nodes, Reports reports, Function<DriveReport, @Nullable String> part) {
    var users = new HashMap<String, Set<Member>>();
    for (var node : nodes) {
      for (var drive : reports.drives(node.nodeId())) {
        var name = part.apply(drive);
        if (name != null && (drive.inService() || drive.holdsIndex())) {
          users.computeIfAbsent(name, _ -> new HashSet<>()).add(node);
        }
      }
    }
    return users.values().stream().filter(some -> some.size() > 1).toList();
  }

  /** What is left of a tolerance that takes each node for a machine with disks of its own. */
  Tolerance lower(Tolerance apart) {
    var all = new ArrayList<>(byMachine);
    all.addAll(byFileSystem);
    int zones = losses(joined(all.stream().map(SharedHardware::zones).toList()), apart.zones());
    int nodes = losses(byMachine, apart.nodes());
    int drives = losses(byFileSystem, apart.drives());
    // To lose a machine or a file system is no worse than to lose the zones that use it.
    return apart.and(new Tolerance(zones, Math.max(nodes, zones), Math.max(drives, zones)));
  }

  /** Why {@link #lower} has lowered a tolerance, as a clause. */
  String reason() {
    return byFileSystem.isEmpty() ? "nodes share a machine" : "nodes share a file system";
  }

  private static Set<String> zones(Set<Member> nodes) {
    return Set.copyOf(nodes.stream().map(Member::zone).toList());
  }

  /** Unites the sets that have a zone in common: a zone that fails takes all its machines along. */
  private static List<Set<String>> joined(List<Set<String>> sets) {
    var joined = new ArrayList<Set<String>>();
    for (var set : sets) {
      var touched = joined.stream().filter(other -> !Collections.disjoint(other, set)).toList();
      var union = new HashSet<>(set);
      touched.forEach(union::addAll);
      joined.removeAll(touched);
      joined.add(union);
    }
    return joined;
  }

  /** How many of the largest groups, or else of single ones, add up to {@code spare} at most. */
  private static int losses(Collection<? extends Set<?>> groups, int spare) {
    var sizes = new ArrayList<>(Collections.nCopies(spare, 1));
    groups.forEach(group -> sizes.add(group.size()));
    return Margin.losses(sizes, spare);
  }
}
