package coffer.node.cluster.layout;

import coffer.node.cluster.status.LayoutStatus;
import coffer.node.index.record.LayoutBasis;
import coffer.node.index.record.StoredLayouts;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Scope;
import coffer.node.planner.Coding;
import coffer.node.planner.OutPolicy.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** The stored layouts in the terms of the status. Pure. */
final class LayoutState {
  private LayoutState() {}

  static LayoutStatus of(
      List<Member> members, StoredLayouts stored, Planning planning, Instant now) {
    var coding = planning.coding(stored);
    var scopes =
        Topologies.scopes(members).stream()
            .flatMap(
                scope -> stored.of(scope).map(layout -> placed(scope, layout.current())).stream())
            .toList();
    var absent =
        new TreeMap<>(stored.basis().absent())
            .entrySet().stream()
                .map(
                    node ->
                        new LayoutStatus.Absent(
                            node.getKey(),
                            node.getValue() == Verdict.OUT,
                            node.getValue().reason()))
                .toList();
    var behind = new TreeSet<String>();
    if (coding.isPresent() && !planning.standalone()) {
      scopes.forEach(scope -> behind.addAll(scope.nodes()));
      for (var node : members) {
        boolean planned =
            stored.basis().capacities().containsKey(node.nodeId())
                && stored.of(new Scope.Zone(node.zone())).isPresent();
        if (planned || node.state() != Member.State.ACTIVE) {
          behind.remove(node.nodeId());
        } else {
          behind.add(node.nodeId());
        }
      }
    }
    return new LayoutStatus(
        coding.map(Coding::toString).orElse(null),
        scopes,
        absent,
        maintenance(stored.basis(), now),
        List.copyOf(behind));
  }

  static LayoutStatus.Placed placed(Scope scope, Layout layout) {
    return new LayoutStatus.Placed(
        scope.id(),
        layout.version(),
        layout.code().map(Code::toString).orElse(null),
        layout.copies().width(),
        List.copyOf(Planning.placed(layout)));
  }

  /** What has not ended yet. */
  static List<LayoutStatus.Maintenance> maintenance(LayoutBasis basis, Instant now) {
    return new TreeMap<>(basis.maintenance())
        .entrySet().stream()
            .filter(one -> one.getValue().isAfter(now))
            .map(
                one ->
                    new LayoutStatus.Maintenance(
                        one.getKey().equals(LayoutBasis.ALL_NODES) ? null : one.getKey(),
                        one.getValue().toEpochMilli()))
            .toList();
  }
}
