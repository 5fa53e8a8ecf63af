package coffer.node.cluster.status;

import coffer.node.cluster.report.NodeReport.Group;
import coffer.node.cluster.report.Reports;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions of Raft groups: their quorums, leaders and replicas. Pure. */
final class GroupConditions {
  private GroupConditions() {}

  static Stream<HealthCondition> of(Reports reports) {
    var groups = reports.groups();
    var leaderless =
        groups.stream()
            .filter(group -> group.leader().isEmpty() && !isForming(group, reports))
            .toList();
    var lost = leaderless.stream().filter(group -> lacksQuorum(group, reports)).toList();
    var electing = leaderless.stream().filter(group -> !lacksQuorum(group, reports)).toList();
    return Stream.of(
            ConditionKind.QUORUM_LOST.of(
                lost.size(),
                "Too few voters are reachable in %s: the buckets there are unavailable."
                    .formatted(list(lost.stream().map(group -> votes(group, reports))))),
            ConditionKind.NO_LEADER.of(
                electing.size(),
                "No leader in %s: requests for the buckets there wait."
                    .formatted(list(electing.stream().map(Group::name)))),
            indexNodesUnavailable(reports, lost),
            zonesDown(reports),
            ConditionKind.INDEX_DIVERGED.about(
                reports.namedIn(Group::diverged),
                "The index on %s has other writes than the rest: acknowledged writes may be"
                    + " missing."),
            ConditionKind.REPLICAS_ROLLED_BACK.about(
                reports.namedIn(Group::rolledBack),
                "The index went back in time on %s, and does not count for a quorum."),
            ConditionKind.REPLICAS_BEHIND.about(
                reports.whose(
                    status ->
                        !status.findings().progress().groupsBehind().isEmpty()
                            || (!reports.recency().late().contains(status.id())
                                && status.groups().stream().anyMatch(own -> lags(own, groups)))),
                "The index is seconds, or more than "
                    + Reports.LAG_MAX
                    + " entries, behind on %s."))
        .flatMap(part -> part);
  }

  /** It has no buckets yet, so no request waits for it. */
  private static boolean isForming(Group group, Reports reports) {
    return group.name().equals(GroupDirectory.OBJECTS)
        && reports.directory().find(group.name()).isEmpty();
  }

  /** Unlike the region's, this group may have no replica on any node that answers. */
  private static Stream<HealthCondition> indexNodesUnavailable(Reports reports, List<Group> lost) {
    return reports.directory().find(GroupDirectory.OBJECTS).stream()
        .filter(
            listed ->
                lost.stream().anyMatch(group -> group.name().equals(listed.name()))
                    || listed.holders().stream().allMatch(reports::isDown))
        .flatMap(
            listed ->
                ConditionKind.INDEX_NODES_UNAVAILABLE.of(
                    1, "Too few index nodes answer: their buckets cannot be used."));
  }

  /** Only a warning if they were last seen without buckets, though they may have one by now. */
  private static Stream<HealthCondition> zonesDown(Reports reports) {
    var down =
        reports.members().stream()
            .map(member -> new Scope.Zone(member.zone()))
            .distinct()
            .filter(reports::silent)
            .toList();
    boolean unused =
        down.stream()
            .flatMap(zone -> reports.directory().in(zone).stream())
            .allMatch(group -> reports.emptyGroups().contains(group.name()));
    var summary =
        list(down.stream().map(Scope.Zone::zone).sorted())
            + (down.size() == 1 ? " does not answer: its" : " do not answer: their")
            + " directory buckets cannot be used.";
    return ConditionKind.ZONE_DOWN
        .of(down.size(), summary)
        .map(
            one ->
                unused
                    ? new HealthCondition(
                        one.name(),
                        HealthCondition.Severity.WARNING,
                        one.count(),
                        summary,
                        one.next())
                    : one);
  }

  /**
   * A replica that knows no voters has yet to hear from its group. The advice is to recover, so a
   * voter is given up only after a while.
   */
  private static boolean lacksQuorum(Group group, Reports reports) {
    long left = group.voters().stream().filter(id -> !reports.isLastinglyDown(id)).count();
    return !group.voters().isEmpty() && 2 * left <= group.voters().size();
  }

  private static long answering(Group group, Reports reports) {
    return group.voters().stream().filter(reports::answers).count();
  }

  private static String votes(Group group, Reports reports) {
    return "%s (%d of %d)"
        .formatted(group.name(), answering(group, reports), group.voters().size());
  }

  private static boolean lags(Group replica, List<Group> groups) {
    return groups.stream()
        .filter(group -> group.name().equals(replica.name()))
        .anyMatch(group -> group.applied() - replica.applied() > Reports.LAG_MAX);
  }

  private static String list(Stream<String> names) {
    return names.collect(Collectors.joining(", "));
  }
}
