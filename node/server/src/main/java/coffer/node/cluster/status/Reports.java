package coffer.node.cluster.status;

import coffer.node.cluster.status.NodeStatus.Group;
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
    ClusterMap map, Map<String, NodeStatus> byNode, Set<String> emptyGroups, Recency recency) {
  /** Largest lag of a healthy replica, in entries, while writes continue. */
  static final long LAG_MAX = 1000;

  private static final int NAMES_MAX = 5;

  public Reports {
    var ofMembers = new HashMap<>(byNode);
    ofMembers.keySet().retainAll(map.members().stream().map(Member::nodeId).toList());
    byNode = Map.copyOf(ofMembers);
    emptyGroups = Set.copyOf(emptyGroups);
  }

  /** Reports that are all new. */
  public Reports(ClusterMap map, Map<String, NodeStatus> byNode, Set<String> emptyGroups) {
    this(map, byNode, emptyGroups, Recency.NONE);
  }

  /** The reports of a cluster without layouts. */
  public Reports(List<Member> members, Map<String, NodeStatus> byNode, Set<String> emptyGroups) {
    this(ClusterMap.hashed(members), byNode, emptyGroups);
  }

  public List<Member> members() {
    return map.members();
  }

  GroupDirectory directory() {
    return map.directory();
  }

  boolean answers(String nodeId) {
    return byNode.containsKey(nodeId);
  }

  /** Whether it is not down, but its report is seconds old or yet to come. */
  boolean isSlow(String nodeId) {
    return recency.slow().contains(nodeId);
  }

  boolean isDown(String nodeId) {
    return !answers(nodeId) && !isSlow(nodeId);
  }

  /** Whether it has been down for longer than a pause or a lost packet explains. */
  boolean isLastinglyDown(String nodeId) {
    return isDown(nodeId) && !recency.newlyDown().contains(nodeId);
  }

  Optional<NodeStatus> of(Member member) {
    return Optional.ofNullable(byNode.get(member.nodeId()));
  }

  /** Empty if the node does not answer. */
  Optional<Findings> findings(Member member) {
    return of(member).map(NodeStatus::findings);
  }

  /** Empty if the node does not answer. */
  List<DriveReport> drives(String nodeId) {
    return Optional.ofNullable(byNode.get(nodeId)).map(NodeStatus::drives).orElse(List.of());
  }

  /** How many pieces of a blob can be on those drives of a node that match. */
  int drives(String nodeId, Predicate<DriveReport> matches) {
    return (int) drives(nodeId).stream().filter(matches).count();
  }

  /** Empty if the node does not answer, or is standalone. */
  Optional<PeerView> peerView(Member member) {
    return of(member).map(NodeStatus::peerView);
  }

  /** The nodes that still answer, but are draining before they stop. */
  List<Member> stopping() {
    return whose(status -> status.peerView() != null && status.peerView().stopping());
  }

  /** The nodes that answer, and whose report matches. */
  List<Member> whose(Predicate<NodeStatus> matches) {
    return members().stream().filter(member -> of(member).filter(matches).isPresent()).toList();
  }

  /** The nodes that answer, and whose findings match. */
  List<Member> finding(Predicate<Findings> matches) {
    return whose(status -> matches.test(status.findings()));
  }

  long sum(ToLongFunction<Findings> field) {
    return members().stream().flatMap(member -> findings(member).stream()).mapToLong(field).sum();
  }

  /** The feature level by the node that knows most; empty if no node answers. */
  Optional<LevelStatus> level() {
    return byNode.values().stream()
        .map(NodeStatus::level)
        .max(
            Comparator.comparingInt(LevelStatus::cluster)
                .thenComparingInt(LevelStatus::release)
                .thenComparingInt(level -> -level.below().size()));
  }

  /** The region, then the zones. */
  List<Scope> scopes() {
    return directory().scopes();
  }

  /** Whether all nodes of the scope are down. */
  boolean silent(Scope scope) {
    return scope.among(members()).stream().allMatch(member -> isDown(member.nodeId()));
  }

  /** Their indexes may still be empty, and then name neither the blobs nor the other members. */
  boolean onlyJoinersAnswer() {
    return whose(_ -> true).stream().allMatch(member -> member.state() == Member.State.JOINING);
  }

  /** A node's replica of a group, as it reports it. */
  Optional<Group> replica(String nodeId, String group) {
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
  boolean leads(String nodeId, String group) {
    return replica(nodeId, group).filter(replica -> replica.leader().equals(nodeId)).isPresent();
  }

  /**
   * Each group as reported by its leader; without one, by the most advanced replica. A leader that
   * only others name is none: replicas that do not vote remember it for ever. But for a slow
   * leader, the word of a voter counts.
   */
  List<Group> groups() {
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

  /** The first few nodes, as the status shows them. */
  static String names(List<Member> nodes) {
    return few(nodes.stream().map(node -> node.label()).toList());
  }

  /** The first few names. */
  static String few(List<String> names) {
    var shown = names.stream().sorted().limit(NAMES_MAX).collect(Collectors.joining(", "));
    return names.size() > NAMES_MAX
        ? shown + " and " + (names.size() - NAMES_MAX) + " more"
        : shown;
  }
}
