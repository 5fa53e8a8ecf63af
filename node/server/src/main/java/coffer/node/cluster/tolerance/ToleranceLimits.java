package coffer.node.cluster.tolerance;

import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.Reports;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Tolerance;
import coffer.node.storage.drive.DriveStatus.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The limits and vital parts that one judgement of a scope has found so far. For one thread. */
final class ToleranceLimits {
  static final String UNREADABLE = "objects could not be read";
  static final String CROWDED = "a drive holds several pieces of one object";
  static final String REFUSED = "new objects would be refused";

  private record Limit(Tolerance most, String reason) {}

  private final Reports reports;
  private final List<Limit> limits = new ArrayList<>();
  private final CanFail.Vital vital =
      new CanFail.Vital(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

  ToleranceLimits(Reports reports) {
    this.reports = reports;
  }

  /** Notes that no more than this may fail, with a clause that says why. */
  void add(Tolerance most, String reason) {
    limits.add(new Limit(most, reason));
  }

  /** What all limits allow. */
  Tolerance least() {
    return limits.stream().map(Limit::most).reduce(Margin.UNLIMITED.tolerance(), Tolerance::and);
  }

  /** The reason of the limit that is furthest below a target. */
  Optional<String> reasonBelow(Tolerance target) {
    return limits.stream()
        .filter(one -> !one.most.reaches(target))
        .min(Comparator.comparingInt(one -> one.most.drives()))
        .map(Limit::reason);
  }

  /** The maps are open for additions. Of several reasons for one part, the first is kept. */
  CanFail.Vital vital() {
    return vital;
  }

  /** The number of drives on each file system. */
  static Map<String, Integer> disks(List<DriveReport> drives) {
    return drives.stream()
        .filter(ToleranceLimits::isUsed)
        .collect(Collectors.toMap(DriveReport::disk, _ -> 1, Integer::sum));
  }

  /** The most pieces of one blob that the loss of each file system can take. */
  static Map<String, Integer> pieces(List<DriveReport> drives) {
    return drives.stream()
        .filter(DriveReport::inService)
        .collect(Collectors.toMap(DriveReport::disk, DriveReport::piecesOfOneBlob, Integer::sum));
  }

  /** Marks the drives whose file systems may have more than {@code spare} pieces of one blob. */
  void markCrowdedDrivesVital(Member node, int spare) {
    var drives = reports.drives(node.nodeId());
    var pieces = pieces(drives);
    for (var drive : drives) {
      if (drive.inService() && pieces.getOrDefault(drive.disk(), 0) > spare) {
        vital
            .drives()
            .putIfAbsent(
                CanFail.Vital.key(node.nodeId(), drive), UNREADABLE + ", since " + CROWDED);
      }
    }
  }

  static boolean isUsed(DriveReport drive) {
    return drive.inService() || (drive.holdsIndex() && drive.is(State.DRAINED));
  }

  /** Marks the drives whose file systems have more than {@code spare} drives. */
  void markDrivesVital(Member node, int spare, String reason) {
    var drives = reports.drives(node.nodeId());
    var disks = disks(drives);
    for (var drive : drives) {
      int together = isUsed(drive) ? disks.getOrDefault(drive.disk(), 0) : 0;
      if (together > Math.max(0, spare)) {
        vital
            .drives()
            .putIfAbsent(
                CanFail.Vital.key(node.nodeId(), drive),
                together > 1
                    ? reason + ", since " + together + " drives share its file system"
                    : reason);
      }
    }
  }
}
