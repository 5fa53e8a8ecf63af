package coffer.node.cluster.status;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** The last answer or silence of each other node. Never blocks; safe for several threads. */
public final class RecentReports {
  private final ClusterView members;
  private final BooleanSupplier known;
  private final Map<String, Optional<NodeStatus>> heard = new ConcurrentHashMap<>();
  private final Set<String> emptyGroups = ConcurrentHashMap.newKeySet();

  /**
   * @param known whether this node's index has reached its own row among the members
   */
  public RecentReports(ClusterView members, BooleanSupplier known) {
    this.members = members;
    this.known = known;
  }

  /**
   * @param report empty if the node did not answer
   */
  public void heard(String nodeId, Optional<NodeStatus> report) {
    heard.put(nodeId, report);
  }

  /** Ids of the other members that have not been called yet. */
  public Set<String> unasked() {
    var self = members.self().nodeId();
    return members.all().stream()
        .map(Member::nodeId)
        .filter(id -> !id.equals(self) && !heard.containsKey(id))
        .collect(Collectors.toSet());
  }

  /** The last reports, with a new one of this node. */
  public Reports with(NodeStatus own) {
    var byNode = new HashMap<String, NodeStatus>();
    heard.forEach((id, report) -> report.ifPresent(status -> byNode.put(id, status)));
    byNode.put(own.id(), own);
    return of(byNode);
  }

  /** Takes note of a round of questions to all nodes. */
  public Reports replacedBy(Map<String, NodeStatus> byNode) {
    var ids = members.all().stream().map(Member::nodeId).toList();
    heard.keySet().retainAll(ids);
    ids.forEach(id -> heard(id, Optional.ofNullable(byNode.get(id))));
    return of(byNode);
  }

  /** A group is empty if all its replicas that answer say so; without any, it stays as it was. */
  private Reports of(Map<String, NodeStatus> byNode) {
    var empty = new HashMap<String, Boolean>();
    for (var status : byNode.values()) {
      var found = status.findings();
      for (var group : status.groups()) {
        empty.merge(
            group.name(),
            found != null
                && !group.voters().isEmpty()
                && found.emptyGroups().contains(group.name()),
            Boolean::logicalAnd);
      }
    }
    empty.forEach(
        (group, isEmpty) -> {
          if (isEmpty) {
            emptyGroups.add(group);
          } else {
            emptyGroups.remove(group);
          }
        });
    return new Reports(map(), byNode, emptyGroups);
  }

  /** Without its row this node is joining, although the members list it as configured. */
  private ClusterMap map() {
    if (known.getAsBoolean()) {
      return members.map();
    }
    var map = members.map();
    var self = members.self().nodeId();
    return new ClusterMap(
        map.members().stream()
            .map(node -> node.nodeId().equals(self) ? node.in(Member.State.JOINING) : node)
            .toList(),
        map.out(),
        map.layouts());
  }
}
