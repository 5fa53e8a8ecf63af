package coffer.node.cluster.status;

import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.NodeFindings;
import coffer.node.cluster.report.Reports;
import coffer.node.peer.Member;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.DriveStatus.State;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The conditions of the drives of those nodes that answer. Pure. */
final class DriveConditions {

  private DriveConditions() {}

  private record Placed(Member node, DriveReport drive) {
    String name() {
      var name = drive.name().equals(DriveReport.DATA_FOLDER) ? "the data folder" : drive.name();
      return name + " on " + node.label();
    }

    String withLack() {
      return name() + (drive.outOfInodes() ? " (" + DriveStatus.NO_INODES + ")" : "");
    }

    String withState() {
      return name() + " (" + drive.state() + ")";
    }
  }

  static Stream<HealthCondition> of(Reports reports) {
    var all = reports.members().stream().flatMap(node -> drives(node, reports)).toList();
    // DISK_FULL says it all about a node with one drive.
    var refusing = reports.finding(NodeFindings::diskFull);
    var full =
        all.stream()
            .filter(
                one ->
                    !refusing.contains(one.node())
                        || one.drive().outOfInodes()
                        || reports.drives(one.node().nodeId()).size() > 1)
            .toList();
    return Stream.of(
            ConditionKind.DRIVES_OUT_OF_SERVICE.naming(
                which(all, DriveReport::outOfService).map(Placed::withState).toList(),
                "Out of service: %s."),
            ConditionKind.DRAIN_STUCK.naming(
                which(all, DriveReport::stuck).map(Placed::name).toList(),
                "The rest of the data cannot be moved off %s."),
            ConditionKind.DRIVES_FULL.naming(
                which(full, drive -> drive.is(State.FULL)).map(Placed::withLack).toList(),
                "No new data fits on %s."),
            ConditionKind.DRIVES_SHARE_FILE_SYSTEM.naming(
                all.stream()
                    .filter(one -> sharesFileSystem(one, reports))
                    .map(Placed::name)
                    .toList(),
                "Drives on one file system fill up and fail together: %s."),
            ConditionKind.DRIVES_DRAINING.naming(
                which(all, drive -> drive.is(State.DRAINING) && !drive.stuck())
                    .map(Placed::name)
                    .toList(),
                "Data is being moved off %s."))
        .flatMap(part -> part);
  }

  /** The names of those drives of these nodes that are out of service. */
  static List<String> outOfService(List<Member> nodes, Reports reports) {
    var all = nodes.stream().flatMap(node -> drives(node, reports)).toList();
    return which(all, DriveReport::outOfService).map(Placed::name).toList();
  }

  /** A drive that is being drained does not count: that is the remedy. */
  private static boolean sharesFileSystem(Placed one, Reports reports) {
    return one.drive().stays()
        && reports.drives(one.node().nodeId()).stream()
                .filter(other -> other.stays() && other.disk().equals(one.drive().disk()))
                .count()
            > 1;
  }

  private static Stream<Placed> drives(Member node, Reports reports) {
    return reports.drives(node.nodeId()).stream().map(drive -> new Placed(node, drive));
  }

  private static Stream<Placed> which(List<Placed> drives, Predicate<DriveReport> matches) {
    return drives.stream().filter(one -> matches.test(one.drive()));
  }
}
