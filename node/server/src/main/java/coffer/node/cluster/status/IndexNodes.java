package coffer.node.cluster.status;

import coffer.node.cluster.topology.VoterPolicy;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ChosenGroup.Phase;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.runtime.Count;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The index nodes of a cluster, as {@code coffer index status} shows them. Pure.
 *
 * @param settled whether no step is left of what the operator has asked for, and the group has a
 *     leader; a node that is down need not have deleted its replica
 * @param nodes those that are chosen, or still have a replica
 * @param warnings sentences about the choice
 * @param older the general purpose buckets whose rows stay on every node; none unless it is ready
 */
public record IndexNodes(
    State state, boolean settled, List<Node> nodes, List<String> warnings, OlderBuckets older) {
  /**
   * @param first the first names, in order
   */
  public record OlderBuckets(long count, List<String> first) {
    public static final int NAMES_MAX = 20;
    public static final OlderBuckets NONE = new OlderBuckets(0, List.of());

    private Stream<String> lines() {
      return Stream.of(
              "every node still holds the index of %s: %s%s"
                  .formatted(
                      Count.of(count, "older bucket"),
                      String.join(", ", first),
                      count > first.size() ? ", ..." : ""))
          .filter(_ -> count > 0);
    }
  }

  /** The state of their group. */
  public enum State {
    /** Every node holds all rows. */
    OFF,
    FORMING,
    READY,
    CANCELLING
  }

  /** How far a node has come; as {@link Phase}, but it may have no seat yet. */
  public enum Role {
    WAITING,
    OPENING,
    FILLING,
    HOLDING,
    CLOSING
  }

  /**
   * @param chosen whether it is to hold the group in the end
   * @param objections why it does not restart now, if it has to
   */
  public record Node(
      String id, String zone, Role role, boolean chosen, boolean alive, List<String> objections) {
    private String place() {
      return Member.label(zone, id);
    }

    private String activity() {
      var doing =
          switch (role) {
            case WAITING -> "waits for the group to be founded";
            case OPENING -> "has to restart, to open a replica";
            case FILLING -> chosen ? "copies the rows" : "is being taken out of the group";
            case HOLDING -> chosen ? "holds the index" : "holds the index until it is replaced";
            case CLOSING -> "has to restart, to delete its replica";
          };
      if (!alive) {
        boolean restarts = role == Role.OPENING || role == Role.CLOSING;
        return doing + (restarts ? ", and is restarting or down" : ", but is down");
      }
      return objections.isEmpty() ? doing : doing + ", but " + String.join("; ", objections);
    }
  }

  public static IndexNodes of(ChosenGroups row, ClusterStatus status) {
    var found = row.find(GroupDirectory.OBJECTS);
    if (found.isEmpty()) {
      return new IndexNodes(State.OFF, true, List.of(), List.of(), OlderBuckets.NONE);
    }
    var group = found.get();
    var nodes =
        status.nodes().stream()
            .filter(one -> group.chosen().contains(one.id()) || group.seats().containsKey(one.id()))
            .map(one -> node(one, group, status))
            .toList();
    var state =
        switch (group.state()) {
          case FOUNDING, FORMING -> State.FORMING;
          case READY -> State.READY;
          case CANCELLED -> State.CANCELLING;
        };
    var leaderless = leaderless(group, status);
    var warnings =
        Stream.of(shortage(group), crowding(nodes, status), leaderless).flatMap(Optional::stream);
    boolean settled =
        group.isReady() && leaderless.isEmpty() && nodes.stream().allMatch(one -> isDone(one, row));
    return new IndexNodes(state, settled, nodes, warnings.toList(), OlderBuckets.NONE);
  }

  public IndexNodes with(OlderBuckets buckets) {
    return new IndexNodes(state, settled, nodes, warnings, buckets);
  }

  /** A node that is down in its turn is only restarting. */
  private static boolean isDone(Node node, ChosenGroups row) {
    return node.chosen()
        ? node.role() == Role.HOLDING
        : node.role() == Role.CLOSING
            && !node.alive()
            && !row.restarting().equals(Optional.of(node.id()));
  }

  private static Optional<String> leaderless(ChosenGroup group, ClusterStatus status) {
    boolean led =
        status.groups().stream()
            .anyMatch(one -> one.name().equals(group.name()) && !one.leader().isEmpty());
    var advice =
        switch (group.state()) {
          case FOUNDING, CANCELLED -> Optional.<String>empty();
          case FORMING -> Optional.of("If that lasts, run coffer index cancel and choose again.");
          case READY -> Optional.of("Their buckets cannot be used: see coffer status.");
        };
    return advice.filter(_ -> !led).map(next -> "The index nodes have no leader. " + next);
  }

  private static Node node(ClusterStatus.Node node, ChosenGroup group, ClusterStatus status) {
    var role =
        Optional.ofNullable(group.seats().get(node.id()))
            .map(seat -> Role.valueOf(seat.phase().name()))
            .orElse(Role.WAITING);
    boolean restarts = node.alive() && (role == Role.OPENING || role == Role.CLOSING);
    return new Node(
        node.id(),
        node.zone(),
        role,
        group.chosen().contains(node.id()),
        node.alive(),
        restarts ? StopCheck.ofRestart(status, node.id()) : List.of());
  }

  /** The operator chooses three or five, so any other number means that some were removed. */
  private static Optional<String> shortage(ChosenGroup group) {
    int count = group.chosen().size();
    return group.state() == ChosenGroup.State.CANCELLED
            || count == VoterPolicy.FEW
            || count == VoterPolicy.MANY
        ? Optional.empty()
        : Optional.of(
            "An index node was removed from the cluster, which has only %d now.".formatted(count));
  }

  private static Optional<String> crowding(List<Node> nodes, ClusterStatus status) {
    var chosen = nodes.stream().filter(Node::chosen).map(Node::zone).toList();
    int spare = chosen.size() - VoterPolicy.majority(chosen.size());
    long zones = status.nodes().stream().map(ClusterStatus.Node::zone).distinct().count();
    return chosen.stream()
        .filter(zone -> zones >= VoterPolicy.FEW && chosen.size() >= VoterPolicy.FEW)
        .filter(zone -> chosen.stream().filter(zone::equals).count() > spare)
        .findFirst()
        .map("The index nodes have no quorum without zone %s."::formatted);
  }

  /** The conditions for the status. */
  static Stream<HealthCondition> conditions(ChosenGroups row) {
    return row.find(GroupDirectory.OBJECTS).stream()
        .flatMap(
            group -> {
              var unsettled =
                  Stream.concat(group.chosen().stream(), group.seats().keySet().stream())
                      .distinct()
                      .filter(
                          id ->
                              !group.chosen().contains(id) || !group.in(Phase.HOLDING).contains(id))
                      .count();
              return Stream.concat(
                  shortage(group).stream()
                      .flatMap(summary -> ConditionKind.INDEX_NODES_MISSING.of(1, summary)),
                  ConditionKind.INDEX_NODES_CHANGING.of(
                      unsettled,
                      Count.of(unsettled, "node has", "nodes have")
                          + " yet to take up or give up the role of an index node."));
            });
  }

  /** For a terminal. */
  public String text() {
    var heading =
        switch (state) {
          case OFF -> "no index nodes: every node holds the index of all general purpose buckets";
          case FORMING -> "the index nodes are being set up, and take no buckets yet";
          case READY -> "the index nodes take all new general purpose buckets";
          case CANCELLING -> "the choice of index nodes is being taken back";
        };
    return Stream.of(
            Stream.of(heading),
            nodes.stream().map(node -> "  %-22s %s".formatted(node.place(), node.activity())),
            older.lines(),
            warnings.stream().map(warning -> "warning: " + warning))
        .flatMap(lines -> lines)
        .collect(Collectors.joining("\n", "", "\n"));
  }
}
