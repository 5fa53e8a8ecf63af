package coffer.node.cluster.tolerance;

import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.Reports;
import coffer.node.folder.mirror.MirrorStatus;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Tolerance;

/** The limits to the drives that a standalone node can lose. Pure. */
record StandaloneLimits(
    Reports reports, SlotMargins slots, Safeguards own, ToleranceLimits limits) {
  /** Adds the limits, and returns the target. */
  Tolerance add(Margin stored, MirrorStatus mirrors) {
    var node = reports.members().getFirst();
    var drives = reports.drives(node.nodeId());
    limitDrives(stored.pieces(), "some objects have too few copies or shards");
    limitDrives(slots.reachable().pieces(), "too few drives are in service");
    limitDrives(mirrors.current().size(), "keys and index have too few mirrors");
    limitDrives(mirrors.spareDrives(), "a start needs half of the drives");
    int exhausted =
        (int)
            drives.stream()
                .filter(drive -> ToleranceLimits.isUsed(drive) && drive.hasUsedUpReserve())
                .count();
    limitDrives(
        Math.max(0, mirrors.current().size() - exhausted), "the reserve of some drives is used up");
    if (mirrors.diverged()) {
      limitDrives(0, "the drives have two histories");
    }
    if (own.keyOnDrive()) {
      limitDrives(0, "the file of the root key is on one of the drives, and has no mirror");
    }
    if (!reports.whose(NodeReport::sealLost).isEmpty()) {
      limitDrives(0, "a start from a mirror would fail while the root key cannot be unsealed");
    }
    int spare = limits.least().drives();
    limitDrives(
        Margin.losses(ToleranceLimits.disks(drives).values(), spare), "drives share a file system");
    limits.markDrivesVital(node, spare, ToleranceLimits.UNREADABLE);
    int sparePieces = stored.and(slots.reachable()).pieces();
    limitDrives(
        Margin.losses(ToleranceLimits.pieces(drives).values(), sparePieces),
        ToleranceLimits.CROWDED);
    limits.markCrowdedDrivesVital(node, sparePieces);
    limits.markDrivesVital(
        node,
        reports.drives(node.nodeId(), DriveReport::stays) - 1 - own.minRedundancy(),
        ToleranceLimits.REFUSED);
    limits.vital().nodes().put(node.nodeId(), "it is the only node");
    limits.vital().zones().put(node.zone(), "it is the only zone");
    int staying =
        (int) drives.stream().filter(drive -> !drive.leaving() || drive.holdsIndex()).count();
    return new Tolerance(
        0, 0, Math.min(slots.planned().pieces(), Math.min(mirrors.wanted(), staying / 2)));
  }

  private void limitDrives(int drives, String reason) {
    limits.add(new Tolerance(0, 0, drives), reason);
  }
}
