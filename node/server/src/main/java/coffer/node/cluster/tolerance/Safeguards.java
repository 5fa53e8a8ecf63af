package coffer.node.cluster.tolerance;

import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.Reports;
import coffer.node.folder.mirror.MirrorStatus;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import java.util.Optional;

/**
 * What the answering node knows of redundancy beyond the {@link Reports}.
 *
 * @param minRedundancy the setting
 * @param mirrors empty in a cluster
 * @param keyOnDrive whether the operator's file with the root key is on one of a standalone node's
 *     drives
 */
public record Safeguards(int minRedundancy, Optional<MirrorStatus> mirrors, boolean keyOnDrive) {
  public static Safeguards ofCluster(int minRedundancy) {
    return new Safeguards(minRedundancy, Optional.empty(), false);
  }

  /** The number of drives whose loss a new object in a general purpose bucket would survive. */
  public int spareForNewObjects(Reports reports) {
    var slots = new SlotMargins(new Scope.Region(), reports);
    int copies =
        reports.members().size() < Placement.COPIES
            ? reports.members().stream()
                .mapToInt(node -> reports.drives(node.nodeId(), DriveReport::stays))
                .sum()
            : reports.byNode().size();
    return Math.min(
        Math.min(slots.planned().pieces(), copies - 1),
        mirrors.map(all -> all.current().size()).orElse(Integer.MAX_VALUE));
  }
}
