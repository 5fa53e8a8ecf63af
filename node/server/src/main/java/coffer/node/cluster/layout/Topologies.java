package coffer.node.cluster.layout;

import coffer.node.index.record.LayoutBasis;
import coffer.node.index.record.NodeCapacity;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Scope;
import coffer.node.planner.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The members and their capacities in the terms of the planner. Pure. */
final class Topologies {
  private Topologies() {}

  /** The region, then the zones. */
  static List<Scope> scopes(List<Member> members) {
    return Stream.concat(
            Stream.<Scope>of(new Scope.Region()),
            members.stream().map(Member::zone).distinct().sorted().map(Scope.Zone::new))
        .toList();
  }

  /** Of the nodes that have joined and told their capacity; empty if the scope has none. */
  static Optional<Topology> of(Scope scope, List<Member> members, LayoutBasis basis) {
    var out = basis.out();
    var nodes = new ArrayList<Topology.Node>();
    for (var member : scope.among(members)) {
      var capacity = basis.capacities().get(member.nodeId());
      if (capacity != null && member.state() != Member.State.JOINING) {
        nodes.add(
            new Topology.Node(
                member.nodeId(),
                member.zone(),
                capacity.driveBytes(),
                capacity.usedBytes(),
                capacity.drives(),
                state(member, capacity, out)));
      }
    }
    return nodes.isEmpty() ? Optional.empty() : Optional.of(new Topology(nodes));
  }

  private static Topology.State state(Member member, NodeCapacity capacity, Set<String> out) {
    if (member.state() == Member.State.LEAVING) {
      return Topology.State.LEAVING;
    }
    if (out.contains(member.nodeId())) {
      return Topology.State.OUT;
    }
    return capacity.full() ? Topology.State.FULL : Topology.State.SERVING;
  }

  /** A basis with newer capacities for some nodes. */
  static LayoutBasis measured(LayoutBasis basis, Map<String, NodeCapacity> answers) {
    var capacities = new HashMap<>(basis.capacities());
    capacities.putAll(answers);
    return basis.withCapacities(capacities);
  }
}
