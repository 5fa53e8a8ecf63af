package coffer.node.cluster.report;

import coffer.node.cluster.report.NodeReport.Group;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * What one node has heard from the nodes of its store: all that health is decided from. Pure.
 *
 * @param map as that node knows it
 * @param byNode the last reports by node id, of the nodes that are not down
 * @param emptyGroups the groups that had no bucket when a node of them last answered
 */
public record Reports(
    ClusterMap map, Map<String, NodeReport> byNode, Set<String> emptyGroups, Recency recency) {
  /** Largest lag of a healthy replica, in entries, while writes continue. */
  public static final long LAG_MAX = 1000;

  public Reports {
    var ofMembers = new HashMap<>(byNode);
    ofMembers.keySet().retainAll(map.members().stream().map(Member::nodeId).toList());
    byNode = Map.copyOf(ofMembers);
    emptyGroups = Set.copyOf(emptyGroups);
  }

  /** Reports that are all new. */
  public Reports(ClusterMap map, Map<String, NodeReport> byNode, Set<String> emptyGroups) {
    this(map, byNode, emptyGroups, Recency.NONE);
  }

  public List<Member> members() {
    return map.members();
  }

  public GroupDirectory directory() {
    return map.directory();
  }

  public boolean answers(String nodeId) {
    return byNode.containsKey(nodeId);
  }

  /** Whether it is not down, but its report is seconds old or yet to come. */
  public boolean isSlow(String nodeId) {
    return recency.slow().contains(nodeId);
  }

  public boolean isDown(String nodeId) {
    return !answers(nodeId) && !isSlow(nodeId);
  }

  /** Whether it has been down for longer than a pause or a lost packet explains. */
  public boolean isLastinglyDown(String nodeId) {
    return isDown(nodeId) && !recency.newlyDown().contains(nodeId);
  }

  public Optional<NodeReport> of(Member member) {
    return Optional.ofNullable(byNode.get(member.nodeId()));
  }

  /** Empty if the node does not answer. */
  public Optional<NodeFindings> findings(Member member) {
    return of(member).map(NodeReport::findings);
  }

  /** Empty if the node does not answer. */
  public List<DriveReport> drives(String nodeId) {
    return Optional.ofNullable(byNode.get(nodeId)).map(NodeReport::drives).orElse(List.of());
  }

  /** How many pieces of a blob can be on those drives of a node that match. */
  public int drives(String nodeId, Predicate<DriveReport> matches) {
    return (int) drives(nodeId).stream().filter(matches).count();
  }

  /** Empty if the node does not answer, or is standalone. */
  public Optional<PeerView> peerView(Member member) {
    return of(member).map(NodeReport::peerView);
  }

  /** The nodes that still answer, but are draining before they stop. */
  public List<Member> stopping() {
    return whose(status -> status.peerView() != null && status.peerView().stopping());
  }

  /** The nodes that answer, and whose report matches. */
  public List<Member> whose(Predicate<NodeReport> matches) {
    return members().stream().filter(member -> of(member).filter(matches).isPresent()).toList();
  }

  /** The nodes that answer, and whose findings match. */
  public List<Member> finding(Predicate<NodeFindings> matches) {
    return whose(status -> matches.test(status.findings()));
  }

  public long sum(ToLongFunction<NodeFindings> field) {
    return members().stream().flatMap(member -> findings(member).stream()).mapToLong(field).sum();
  }

  /** The feature level by the node that knows most; empty if no node answers. */
  public Optional<LevelStatus> level() {
    return byNode.values().stream()
        .map(NodeReport::level)
        .max(
            Comparator.comparingInt(LevelStatus::cluster)
                .thenComparingInt(LevelStatus::release)
                .thenComparingInt(level -> -level.below().size()));
  }

  /** The region, then the zones. */
  public List<Scope> scopes() {
    return directory().scopes();
  }

  /** Whether all nodes of the scope are down. */
  public boolean silent(Scope scope) {
    return scope.among(members()).stream().allMatch(member -> isDown(member.nodeId()));
  }

  /** Their indexes may still be empty, and then name neither the blobs nor the other members. */
  public boolean onlyJoinersAnswer() {
    return whose(_ -> true).stream().allMatch(member -> member.state() == Member.State.JOINING);
  }

  /** A node's replica of a group, as it reports it. */
  public Optional<Group> replica(String nodeId, String group) {
    return Optional.ofNullable(byNode.get(nodeId)).stream()
        .flatMap(status -> status.groups().stream())
        .filter(replica -> replica.name().equals(group))
        .findFirst();
  }

  /**
   * The voters' replicas of a group that have a leader, by reports that are new. A listener, and a
   * voter whose disk hangs, may name a leader that has long gone.
   */
  public List<Group> ledVoters(String group) {
    return byNode.values().stream()
        .filter(status -> !isSlow(status.id()) && !status.findings().progress().diskStalled())
        .flatMap(
            status ->
                replica(status.id(), group)
                    .filter(own -> own.voters().contains(status.id()))
                    .stream())
        .filter(replica -> !replica.leader().isEmpty())
        .toList();
  }

  /** Whether the node answers, and says that it leads the group. */
  public boolean leads(String nodeId, String group) {
    return replica(nodeId, group).filter(replica -> replica.leader().equals(nodeId)).isPresent();
  }

  /**
   * Each group as reported by its leader; without one, by the most advanced replica. A leader that
   * only others name is none: replicas that do not vote remember it for ever. But for a slow
   * leader, the word of a voter counts.
   */
  public List<Group> groups() {
    var groups = new TreeMap<String, Group>();
    var best =
        Comparator.comparing((Group group) -> !group.leader().isEmpty())
            .thenComparingLong(Group::applied);
    byNode.forEach(
        (node, status) ->
            status.groups().stream()
                .map(group -> isLed(node, group) ? group : leaderless(group))
                .forEach(group -> groups.merge(group.name(), group, BinaryOperator.maxBy(best))));
    return List.copyOf(groups.values());
  }

  private boolean isLed(String node, Group replica) {
    var leader = replica.leader();
    return leader.equals(node)
        || (recency.late().contains(leader) && replica.voters().contains(node));
  }

  private static Group leaderless(Group group) {
    return new Group(
        group.name(),
        "",
        group.applied(),
        group.voters(),
        group.listeners(),
        group.diverged(),
        group.rolledBack());
  }

  /** The members that any replica names in one of its lists. */
  public List<Member> namedIn(Function<Group, List<String>> list) {
    var ids =
        byNode.values().stream()
            .flatMap(report -> report.groups().stream())
            .flatMap(group -> list.apply(group).stream())
            .collect(Collectors.toSet());
    return members().stream().filter(member -> ids.contains(member.nodeId())).toList();
  }
}
