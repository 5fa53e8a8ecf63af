package coffer.node.cluster.layout;

import coffer.node.cluster.status.ActivityText;
import coffer.node.cluster.status.StatusPage;
import coffer.node.index.record.NodeCapacity;
import coffer.node.index.record.ScopeLayout;
import coffer.node.index.record.StoredLayouts;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.planner.Coding;
import coffer.node.planner.Outlook;
import coffer.node.planner.Planner;
import coffer.node.planner.Topology;
import coffer.node.runtime.Count;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The store as it is, or as it would be after some changes. Pure; methods throw {@link Refusal}.
 *
 * @param answers the present capacities of the nodes that answer, by id
 */
record Draft(List<Member> members, StoredLayouts rows, Map<String, NodeCapacity> answers) {
  /** Begins the ids of nodes that only a plan has; no real id can. */
  static final String NEW = "new-";

  /** The bytes on the nodes are known only roughly. */
  private static final double ROOM_SLACK = 1.05;

  static Draft of(List<Member> members, StoredLayouts stored, Map<String, NodeCapacity> answers) {
    return new Draft(members, stored.with(Topologies.measured(stored.basis(), answers)), answers);
  }

  /** The member with this id, or with the name that the status shows. */
  static Member find(List<Member> members, String name) {
    var found =
        members.stream()
            .filter(node -> StatusPage.isNamed(node.zone(), node.nodeId(), name))
            .toList();
    if (found.size() != 1) {
      throw new Refusal(
          "%s the id %s: coffer status shows the ids"
              .formatted(found.isEmpty() ? "no node has" : "several nodes have", name));
    }
    return found.getFirst();
  }

  Draft without(String name) {
    var gone = find(members, name);
    var next =
        members.stream()
            .map(node -> Placement.same(node, gone) ? node.in(Member.State.LEAVING) : node)
            .toList();
    if (next.stream().noneMatch(node -> node.state() == Member.State.ACTIVE)) {
      throw new Refusal("the cluster would have no node left");
    }
    return new Draft(next, rows, answers);
  }

  Draft with(LayoutRequest.NewNode added) {
    var id = NEW + (members.stream().filter(node -> node.nodeId().startsWith(NEW)).count() + 1);
    var node = new Member(id, added.zone(), "", 0, "", Member.State.ACTIVE, "");
    var more = new HashMap<>(answers);
    more.put(id, NodeCapacity.even(added.bytes(), added.drives()));
    return of(Stream.concat(members.stream(), Stream.of(node)).toList(), rows, more);
  }

  Draft with(Coding coding) {
    return new Draft(members, rows.with(rows.basis().withCoding(coding)), answers);
  }

  /** This with the layouts that the keeper would make of it. */
  Draft planned(Planning planning) {
    for (var node : members) {
      if (node.state() == Member.State.ACTIVE
          && !rows.basis().capacities().containsKey(node.nodeId())) {
        throw new Refusal(
            "node %s does not answer, and its capacity is unknown: start it, or remove it"
                .formatted(node.label()));
      }
    }
    var joining =
        members.stream()
            .filter(node -> node.state() == Member.State.JOINING)
            .map(Member::nodeId)
            .collect(Collectors.toSet());
    // A first layout need not wait: the hash leaves out joining nodes, too.
    var awaited = rows.scopes().isEmpty() ? Set.<String>of() : joining;
    return new Draft(members, planning.next(members, rows, awaited, answers), answers);
  }

  Optional<Topology> topology(Scope scope) {
    return Topologies.of(scope, members, rows.basis());
  }

  Optional<Layout> layout(Scope scope) {
    return rows.of(scope).map(ScopeLayout::current);
  }

  /** Why the region cannot have the code that an operator has chosen, if so. */
  Optional<String> codeRefusal() {
    return rows.basis().coding().orElse(Coding.OFF) instanceof Coding.Fixed(var code)
        ? topology(new Scope.Region()).flatMap(topology -> Planner.refusal(code, topology))
        : Optional.empty();
  }

  /**
   * Why the setting {@code min-redundancy} would refuse writes in these layouts, unless it does so
   * now.
   */
  Optional<String> redundancyRefusal(Draft now, int minimum) {
    return spare() < minimum && now.spare() >= minimum
        ? Optional.of(
            "objects would survive the loss of %s, so min-redundancy = %d would refuse writes"
                .formatted(Count.of(spare(), "drive"), minimum))
        : Optional.empty();
  }

  /** The pieces that each blob of the region can lose. */
  private int spare() {
    var region = new Scope.Region();
    int copies =
        layout(region)
            .map(layout -> layout.copies().width())
            .orElse(Placement.copiesWanted(region, members));
    return Math.min(
        copies - 1, layout(region).flatMap(Layout::code).map(Code::parity).orElse(copies));
  }

  /** Why the data of the store as it is would not fit into these layouts, if so. */
  Optional<String> roomRefusal(Draft now) {
    var region = new Scope.Region();
    if (layout(region).isEmpty() || topology(region).isEmpty() || now.topology(region).isEmpty()) {
      return Optional.empty();
    }
    var present = now.topology(region).get();
    var before = now.layout(region).map(layout -> Outlook.of(layout, present));
    double rawPerByte =
        before
            .map(Outlook::rawPerByte)
            .orElse((double) Placement.copiesWanted(region, now.members));
    long data = Math.round(present.usedBytes() / rawPerByte);
    long usable = Outlook.of(layout(region).get(), topology(region).get()).usableBytes();
    // A store that is too full already must be able to get better.
    return data > usable * ROOM_SLACK && before.filter(old -> old.usableBytes() <= usable).isEmpty()
        ? Optional.of(
            "the store has about %s of data, and would have room for %s"
                .formatted(ActivityText.size(data), ActivityText.size(usable)))
        : Optional.empty();
  }
}
