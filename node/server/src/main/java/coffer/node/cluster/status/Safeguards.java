package coffer.node.cluster.status;

import coffer.node.folder.mirror.MirrorStatus;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.Count;
import java.util.Optional;
import java.util.stream.Stream;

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

  /** Whether the setting keeps new objects out of the general purpose buckets. */
  Stream<Condition> conditions(Reports reports) {
    if (minRedundancy == 0) {
      return Stream.empty();
    }
    var slots = new SlotMargins(new Scope.Region(), reports);
    int copies =
        reports.members().size() < Placement.COPIES
            ? reports.members().stream()
                .mapToInt(node -> reports.drives(node.nodeId(), DriveReport::stays))
                .sum()
            : reports.byNode().size();
    int spare =
        Math.min(
            Math.min(slots.planned().pieces(), copies - 1),
            mirrors.map(all -> all.current().size()).orElse(Integer.MAX_VALUE));
    return ConditionKind.BELOW_MIN_REDUNDANCY.of(
        spare < minRedundancy ? 1 : 0,
        "New objects are refused: they would survive the loss of %s, and min-redundancy is %d."
            .formatted(Count.of(Math.max(0, spare), "drive"), minRedundancy));
  }
}
