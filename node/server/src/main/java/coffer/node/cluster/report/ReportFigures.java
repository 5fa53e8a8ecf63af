package coffer.node.cluster.report;

import coffer.node.cluster.report.NodeReport.Group;
import coffer.node.runtime.clock.ClockReading;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * The numbers in a report that change while nothing is wrong: clocks, positions in the logs, and
 * the use of drives. Their order is part of the protocol of {@link Edition}. Pure.
 */
final class ReportFigures {
  private ReportFigures() {}

  /** Returns the report with each figure replaced, one after the other. */
  static NodeReport replace(NodeReport report, LongUnaryOperator figure) {
    var clock = report.clock();

    return new NodeReport(
        report.id(),
        report.missingRuns(),
        report.healedRuns(),
        report.unmovedRuns(),
        report.compared(),
        report.scrubbedAt(),
        groups(report.groups(), figure),
        new ClockReading(
            figure.applyAsLong(clock.now()),
            figure.applyAsLong(clock.witnessed()),
            clock.confirmations(),
            clock.paused()),
        report.zoneMembers(),
        report.sealLost(),
        new DiskRoom(figure.applyAsLong(report.disk().freeBytes()), report.disk().bytes()),
        findings(report.findings(), figure),
        report.background(),
        report.level(),
        drives(report.drives(), figure),
        report.unheard(),
        report.overload(),
        report.peerView());
  }

  private static List<Group> groups(List<Group> groups, LongUnaryOperator figure) {
    var replaced = new ArrayList<Group>();
    for (var group : groups) {
      replaced.add(
          new Group(
              group.name(),
              group.leader(),
              figure.applyAsLong(group.applied()),
              group.voters(),
              group.listeners(),
              group.diverged(),
              group.rolledBack()));
    }
    return replaced;
  }

  private static NodeFindings findings(NodeFindings found, LongUnaryOperator figure) {
    var progress = found.progress();
    var change = progress.keyChange();
    return new NodeFindings(
        found.damagedCopies(),
        found.diskFull(),
        found.diskLow(),
        found.logStopped(),
        new NodeProgress(
            progress.diskStalled(),
            progress.diskFailing(),
            progress.cutOff(),
            progress.groupsBehind(),
            progress.unlinked(),
            change == null
                ? null
                : new LatestKeyChange(change.index(), figure.applyAsLong(change.ageMillis()))),
        found.indexDamaged(),
        found.indexRepairing(),
        found.emptyGroups(),
        found.quarantined(),
        found.sweepPaused(),
        found.lifecycleDayMillis(),
        found.censuses(),
        found.certificate(),
        found.placements(),
        found.drivesAbsent(),
        found.shortScopes(),
        found.strict());
  }

  private static List<DriveReport> drives(List<DriveReport> drives, LongUnaryOperator figure) {

    var replaced = new ArrayList<DriveReport>();
    for (var drive : drives) {
      replaced.add(
          new DriveReport(
              drive.id(),
              drive.name(),
              drive.state(),
              drive.outOfService(),
              drive.leaving(),
              drive.stuck(),
              drive.bytes(),
              figure.applyAsLong(drive.freeBytes()),
              figure.applyAsLong(drive.pieces()),
              figure.applyAsLong(drive.storedBytes()),
              drive.errors(),
              drive.fileSystem(),
              drive.outOfInodes(),
              drive.piecesOfOneBlob(),
              drive.machine()));
    }
    return replaced;
  }
}
