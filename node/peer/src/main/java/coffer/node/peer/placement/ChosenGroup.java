package coffer.node.peer.placement;

import coffer.node.peer.Member;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A Raft group that only the nodes of the operator's choice hold, as the region's rows list it.
 * Each method returns the group after one step. Pure.
 *
 * @param scope the nodes among which the blobs of its rows are placed
 * @param chosen the ids of the nodes that are to hold it in the end
 * @param seats the nodes that have a replica or are to open one, by id
 */
public record ChosenGroup(
    String name, Scope scope, State state, Set<String> chosen, Map<String, Seat> seats) {
  /** The fewest nodes with which a group survives the loss of one. */
  private static final int NODES_MIN = 3;

  /** The stages of a group. They are stored by position, so new ones are appended. */
  public enum State {
    /** Only its founder has a seat, so no other node has any of its history. */
    FOUNDING,
    /** It exists and is never founded again. The other chosen nodes are being added. */
    FORMING,
    /** It takes buckets, for good. */
    READY,
    /** It was given up before it was ready, and goes when its last seat does. */
    CANCELLED
  }

  /** The stages of a node's replica. They are stored by position, so new ones are appended. */
  public enum Phase {
    /** The node has to restart, to open an empty replica. */
    OPENING,
    /** The replica runs, and the leader sends it the rows. */
    FILLING,
    /** The replica has caught up and has become a voter. */
    HOLDING,
    /** The group no longer counts on the replica. The node has to restart, to delete it. */
    CLOSING;

    /** Whether the replica is open, and the group's leader may count on it. */
    public boolean runs() {
      return this == FILLING || this == HOLDING;
    }
  }

  /**
   * @param raftPeer the id of the node's replicas when it got the seat; one that has lost its log
   *     has another
   */
  public record Seat(Phase phase, String raftPeer) {}

  public ChosenGroup {
    chosen = Collections.unmodifiableSet(new TreeSet<>(chosen));
    seats = Collections.unmodifiableMap(new TreeMap<>(seats));
  }

  /** A group that does not exist yet. */
  public static ChosenGroup planned(String name, Scope scope, Set<String> chosen) {
    return new ChosenGroup(name, scope, State.FOUNDING, chosen, Map.of());
  }

  public boolean isReady() {
    return state == State.READY;
  }

  /** The phase of the node's seat; empty if it has none, or had it before it lost its log. */
  public Optional<Phase> phaseOf(Member node) {
    return Optional.ofNullable(seats.get(node.nodeId()))
        .filter(seat -> seat.raftPeer().equals(node.raftPeer()))
        .map(Seat::phase);
  }

  /** The ids of the nodes whose seats are in one of these phases. */
  public Set<String> in(Phase... phases) {
    var wanted = List.of(phases);
    return seats.entrySet().stream()
        .filter(seat -> wanted.contains(seat.getValue().phase()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Whether the group counts on the node, now or in the end. */
  public boolean needs(String nodeId) {
    return chosen.contains(nodeId) || in(Phase.FILLING, Phase.HOLDING).contains(nodeId);
  }

  public ChosenGroup with(State other) {
    return new ChosenGroup(name, scope, other, chosen, seats);
  }

  /** The group with another phase for a node that has a seat. */
  public ChosenGroup with(Member node, Phase phase) {
    var next = new TreeMap<>(seats);
    next.put(node.nodeId(), new Seat(phase, node.raftPeer()));
    return new ChosenGroup(name, scope, state, chosen, next);
  }

  public ChosenGroup withoutSeat(String nodeId) {
    var next = new TreeMap<>(seats);
    next.remove(nodeId);
    return new ChosenGroup(name, scope, state, chosen, next);
  }

  public ChosenGroup choosing(Set<String> nodeIds) {
    return new ChosenGroup(name, scope, state, nodeIds, seats);
  }

  /** The group with a node chosen in place of the one that it replaces. */
  public ChosenGroup succeeded(String replaced, String successor) {
    return choosing(
        chosen.stream()
            .map(nodeId -> nodeId.equals(replaced) ? successor : nodeId)
            .collect(Collectors.toSet()));
  }

  /**
   * The group with the seats that follow from these members. A node that was removed loses its
   * seat, and one that has lost its log begins again. No node is ever chosen here. The group
   * becomes ready once all chosen nodes hold it.
   */
  public ChosenGroup among(Collection<Member> members) {
    var staying = new TreeSet<String>();
    var next = new TreeMap<String, Seat>();
    for (var node : members) {
      if (state != State.CANCELLED && chosen.contains(node.nodeId())) {
        staying.add(node.nodeId());
      }
      phaseAmongMembers(node)
          .ifPresent(phase -> next.put(node.nodeId(), new Seat(phase, node.raftPeer())));
    }
    for (var node : members) {
      // Even a founder that is closing may have founded the group, so no other may do so yet.
      if (staying.contains(node.nodeId()) && (state != State.FOUNDING || next.isEmpty())) {
        next.putIfAbsent(node.nodeId(), new Seat(Phase.OPENING, node.raftPeer()));
      }
    }
    var group = new ChosenGroup(name, scope, state, staying, next);
    boolean formed =
        state == State.FORMING
            && staying.size() >= NODES_MIN
            && group.in(Phase.HOLDING).containsAll(staying);
    return formed ? group.with(State.READY) : group;
  }

  private Optional<Phase> phaseAmongMembers(Member node) {
    return phaseOf(node)
        .map(
            phase ->
                state == State.CANCELLED
                        || (phase == Phase.OPENING && !chosen.contains(node.nodeId()))
                    ? Phase.CLOSING
                    : phase);
  }
}
