package coffer.node.cluster.tolerance;

import coffer.node.cluster.report.NodeFindings;
import coffer.node.cluster.report.Reports;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Tolerance;
import java.util.Optional;

/**
 * Decides what can fail in one scope. An object is served only if enough of its pieces, its row and
 * the root key are left, so the figure is the least of the limits that these set. It errs only
 * towards less. Pure.
 */
public final class ScopeTolerance {
  private ScopeTolerance() {}

  /**
   * Judges a scope.
   *
   * @param counted the margin of the blobs that are not whole; empty while that is unknown
   * @param unreadable whether any blob cannot be read already
   */
  public static CanFail.OfScope of(
      Scope scope, Reports reports, Optional<Margin> counted, boolean unreadable, Safeguards own) {
    var nodes = scope.among(reports.members());
    var limits = new ToleranceLimits(reports);
    if (unreadable || !scope.among(reports.finding(NodeFindings::indexDamaged)).isEmpty()) {
      limits.add(Tolerance.NONE, "some objects cannot be read already");
    }
    if (nodes.stream().anyMatch(node -> reports.isSlow(node.nodeId()))) {
      limits.add(Tolerance.NONE, "some nodes are slow to answer, and may have failed");
    }
    var stored = counted.orElse(Margin.UNLIMITED);
    var target =
        own.mirrors().isPresent()
            ? new StandaloneLimits(reports, new SlotMargins(scope, reports), own, limits)
                .add(stored, own.mirrors().get())
            : new ClusterLimits(scope, reports, own, limits).add(stored);
    var apart = target.and(limits.least());
    var shared = new SharedHardware(nodes, reports);
    var now = shared.lower(apart);
    if (!now.equals(apart)) {
      limits.add(now, shared.reason());
    }
    boolean known = counted.isPresent() || reports.silent(scope);
    return new CanFail.OfScope(
        scope.id(),
        isInUse(scope, reports),
        known ? now : null,
        target,
        known ? limits.reasonBelow(target).orElse(null) : "the blobs have not all been counted yet",
        ScopeRoom.freeBytes(scope, reports).orElse(null),
        limits.vital());
  }

  private static boolean isInUse(Scope scope, Reports reports) {
    return scope instanceof Scope.Region
        || !reports.directory().in(scope).stream()
            .map(GroupDirectory.Group::name)
            .allMatch(reports.emptyGroups()::contains);
  }
}
