package coffer.node.cluster.tolerance;

import coffer.node.cluster.report.BrokenLink;
import coffer.node.cluster.report.NodeFindings;
import coffer.node.cluster.report.NodeReport.Group;
import coffer.node.cluster.report.Reports;
import coffer.node.cluster.topology.VoterPolicy;
import coffer.node.peer.Member;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Tolerance;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** The limits to the zones and nodes that a scope of a cluster can lose. For one judgement. */
final class ClusterLimits {
  private final Scope scope;
  private final List<GroupDirectory.Group> groups;
  private final Reports reports;
  private final SlotMargins slots;
  private final Safeguards own;
  private final ToleranceLimits limits;

  /** Whether all drives are vital already. A firewall can break thousands of links at once. */
  private boolean drivesMarked;

  ClusterLimits(Scope scope, Reports reports, Safeguards own, ToleranceLimits limits) {
    this.scope = scope;
    groups = reports.directory().in(scope);
    this.reports = reports;
    slots = new SlotMargins(scope, reports);
    this.own = own;
    this.limits = limits;
  }

  /** Adds the limits, and returns the target. */
  Tolerance add(Margin stored) {
    groups.forEach(this::limitByQuorum);
    limit(stored, "some objects have too few copies or shards", ToleranceLimits.UNREADABLE);
    var reachable = slots.reachable();
    limit(reachable, "too few nodes or drives are in service", ToleranceLimits.UNREADABLE);
    var blobs = stored.and(reachable);
    var nodes = scope.among(reports.members());
    for (var node : nodes) {
      if (blobs.vitalNodes().contains(node.nodeId())) {
        int spare = blobs.piecesByNode().getOrDefault(node.nodeId(), 0);
        limits.markDrivesVital(node, spare, ToleranceLimits.UNREADABLE);
        limits.markCrowdedDrivesVital(node, spare);
      }
    }
    markNeededForRoom(nodes);
    for (var node : scope.among(reports.stopping())) {
      markAllVitalBut(List.of(node), node.label() + " is about to stop");
    }
    for (var link : BrokenLink.in(reports)) {
      var ends = List.of(link.from(), link.to());
      if (scope.among(ends).size() == ends.size()) {
        markAllVitalBut(ends, link.text());
      }
    }
    if (scope instanceof Scope.Region) {
      nodes.stream().filter(node -> reports.isDown(node.nodeId())).forEach(this::noteIfUnreached);
    }
    return target(nodes.stream().filter(node -> node.state() != Member.State.LEAVING).toList());
  }

  /**
   * The margins assume that all nodes that answer stay, and reach each other. Where that is not so,
   * they hold only for a stop that takes the fault away: that of one of the affected nodes.
   */
  private void markAllVitalBut(List<Member> affected, String reason) {
    limits.add(Tolerance.NONE, reason);
    var nodes = scope.among(reports.members());
    if (!drivesMarked) {
      drivesMarked = true;
      for (var node : nodes) {
        for (var drive : reports.drives(node.nodeId())) {
          limits.vital().drives().putIfAbsent(CanFail.Vital.key(node.nodeId(), drive), reason);
        }
      }
    }
    var zones = affected.stream().map(Member::zone).toList();
    for (var node : nodes) {
      if (!affected.contains(node)) {
        limits.vital().nodes().putIfAbsent(node.nodeId(), reason);
      }
      if (!zones.contains(node.zone())) {
        limits.vital().zones().putIfAbsent(node.zone(), reason);
      }
    }
  }

  /** To a node that is cut off, the nodes that carry the cluster seem to be down. */
  private void noteIfUnreached(Member silent) {
    var id = silent.nodeId();
    boolean heard = !reports.whose(other -> other.peerView() != null && other.hears(id)).isEmpty();
    boolean led =
        reports.groups().stream()
            .anyMatch(group -> group.name().equals(scope.id()) && !group.leader().isEmpty());
    if (heard || !led) {
      var reason =
          heard
              ? " does not answer the node that was asked, but others hear from it"
              : " may be running: the node that was asked reaches no leader, and may be cut off";
      limits.vital().unreached().put(id, silent.label() + reason);
    }
  }

  /**
   * What the planned voters survive. To count more than one failure, the blobs must survive them
   * too.
   */
  private Tolerance target(List<Member> staying) {
    var voters =
        VoterPolicy.planned(staying.stream().map(node -> node.in(Member.State.ACTIVE)).toList());
    var index = quorumOf(voters.stream().map(Member::nodeId).toList());
    for (var group : groups) {
      // Fewer index nodes than that are a fault, and no choice.
      if (group.name().equals(GroupDirectory.OBJECTS)
          && group.holders().size() >= VoterPolicy.FEW) {
        index = index.and(quorumOf(group.holders()));
      }
    }
    var blobs = slots.planned();
    int nodes = Math.min(index.nodes(), Math.max(1, blobs.nodes()));
    return new Tolerance(Math.min(index.zones(), Math.max(1, blobs.zones())), nodes, nodes);
  }

  private Margin quorumOf(Collection<String> voters) {
    return slots.of(
        voters.stream().collect(Collectors.toMap(id -> id, _ -> 1)),
        VoterPolicy.majority(voters.size()));
  }

  /** The worst drive of a node is its data folder, without which the node stops. */
  private void limit(Margin margin, String reason, String otherwise) {
    limits.add(new Tolerance(margin.zones(), margin.nodes(), margin.nodes()), reason);
    markVital(margin, otherwise);
  }

  private void markVital(Margin margin, String otherwise) {
    margin.vitalNodes().forEach(node -> limits.vital().nodes().putIfAbsent(node, otherwise));
    margin.vitalZones().forEach(zone -> limits.vital().zones().putIfAbsent(zone, otherwise));
  }

  private void markNeededForRoom(List<Member> nodes) {
    var roomy =
        nodes.stream()
            .filter(node -> node.state() == Member.State.ACTIVE && reports.answers(node.nodeId()))
            .filter(node -> reports.findings(node).filter(NodeFindings::diskFull).isEmpty())
            .collect(Collectors.toMap(Member::nodeId, _ -> 1));
    int needed = Math.max(2, own.minRedundancy() + 1);
    if (roomy.size() >= needed) {
      markVital(slots.of(roomy, needed), ToleranceLimits.REFUSED);
    }
  }

  /** If no node reports a group, any that answers may be needed for it. */
  private void limitByQuorum(GroupDirectory.Group listed) {
    var reported =
        reports.groups().stream().filter(group -> group.name().equals(listed.name())).findAny();
    var voters = reported.map(this::voters).orElse(Margin.atMost(0));
    var spare = voters.nodes() == 0 ? "no voter to spare" : "too few voters to spare";
    boolean led = reported.filter(group -> !group.leader().isEmpty()).isPresent();
    limit(voters, "the index has " + (led ? spare : "no leader"), "the index would have no quorum");
    if (reported.isEmpty()) {
      markAllVitalBut(
          reports.members().stream()
              .filter(node -> listed.isHeldBy(node) && !reports.answers(node.nodeId()))
              .toList(),
          "no node reports the group " + listed.name() + " of the index");
    }
  }

  private Margin voters(Group group) {
    return slots.of(
        group.voters().stream()
            .filter(id -> votes(id, group))
            .distinct()
            .collect(Collectors.toMap(id -> id, _ -> 1)),
        group.leader().isEmpty() ? group.voters().size() : group.voters().size() / 2 + 1);
  }

  /** Whether a voter could confirm the next write at once. */
  private boolean votes(String nodeId, Group group) {
    return reports
            .replica(nodeId, group.name())
            .filter(
                replica ->
                    replica.voters().contains(nodeId)
                        && group.applied() - replica.applied() <= Reports.LAG_MAX)
            .filter(replica -> group.leader().isEmpty() || replica.leader().equals(group.leader()))
            .isPresent()
        && reports.drives(nodeId).stream()
            .noneMatch(
                drive -> drive.holdsIndex() && (drive.outOfService() || drive.hasUsedUpReserve()))
        && reports
            .map()
            .member(nodeId)
            // No write needs the zone's Pekko cluster, which a node joins seconds after its start.
            .filter(node -> node.state() != Member.State.JOINING)
            .filter(node -> !reports.namedIn(Group::diverged).contains(node))
            .filter(node -> !reports.namedIn(Group::rolledBack).contains(node))
            .filter(
                node ->
                    reports
                        .findings(node)
                        .filter(
                            found ->
                                found.logStopped()
                                    || found.indexRepairing()
                                    || !found.progress().keepsUpWith(group.name()))
                        .isEmpty())
            .isPresent();
  }
}
