package coffer.node.cluster.report;

import coffer.node.cluster.census.BlobCensus;
import coffer.node.cluster.census.CensusTaker;
import coffer.node.cluster.report.NodeReport.Group;
import coffer.node.peer.Member;
import coffer.node.peer.placement.GroupDirectory;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The choice of the groups whose blobs are counted, and of the node that does it. Nothing is
 * counted while all nodes of a group's scope answer and have all their pieces. Only a node with a
 * replica of the group can count. Pure.
 */
public final class CensusDuties {
  private CensusDuties() {}

  /**
   * The node's duty in a group, if it has one. After an election, the node that had it goes on
   * until the next one has a count.
   *
   * @param held the basis of the duty that it has had so far
   */
  public static Optional<CensusTaker.Duty> of(
      String nodeId, String group, Reports reports, Optional<BlobCensus.Basis> held) {
    var scope = reports.directory().find(group).map(GroupDirectory.Group::scope);
    if (scope.isEmpty() || new ScopeReports(scope.get(), reports).isWhole()) {
      return Optional.empty();
    }
    var basis = new ScopeReports(scope.get(), reports).basis();
    var counter = counter(group, reports);
    boolean goesOn =
        held.equals(Optional.of(basis))
            && isCurrent(nodeId, group, reports)
            && counter.filter(next -> hasCount(next, group, basis, reports)).isEmpty();
    return goesOn || counter.equals(Optional.of(nodeId))
        ? Optional.of(new CensusTaker.Duty(reports.map(), basis))
        : Optional.empty();
  }

  private static boolean isCurrent(String nodeId, String group, Reports reports) {
    long most = reported(group, reports).map(Group::applied).orElse(0L);
    return able(group, reports).anyMatch(node -> node.nodeId().equals(nodeId))
        && reports
            .replica(nodeId, group)
            .filter(own -> most - own.applied() <= Reports.LAG_MAX)
            .isPresent();
  }

  private static boolean hasCount(
      String nodeId, String group, BlobCensus.Basis basis, Reports reports) {
    return reports.map().member(nodeId).flatMap(reports::findings).stream()
        .flatMap(found -> found.censuses().stream())
        .anyMatch(
            census ->
                census.group().equals(group)
                    && census.basis().equals(basis)
                    && !census.estimated());
  }

  private static Optional<Group> reported(String group, Reports reports) {
    return reports.groups().stream().filter(one -> one.name().equals(group)).findFirst();
  }

  /** The nodes that answer, and have rows of the group that are not being replaced. */
  private static Stream<Member> able(String group, Reports reports) {
    return reports
        .directory()
        .holders(group, reports.finding(found -> !found.indexRepairing()))
        .stream();
  }

  /** The node with the most complete rows, among those that can count. */
  static Optional<String> counter(String name, Reports reports) {
    var group = reported(name, reports);
    var leader = group.map(Group::leader).orElse("");
    // Under a leader the positions keep moving, and the duty must not move with them.
    long most = group.map(Group::applied).orElse(0L);
    long least = leader.isEmpty() ? most : Math.min(most, Math.max(1, most - Reports.LAG_MAX));
    return able(name, reports)
        .map(Member::nodeId)
        .filter(
            id ->
                id.equals(leader)
                    || reports.replica(id, name).filter(own -> own.applied() >= least).isPresent())
        .min(Comparator.comparing((String id) -> !id.equals(leader)).thenComparing(id -> id));
  }
}
