package coffer.node.cluster.topology;

import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ChosenGroup.Phase;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The policy that makes the chosen nodes the voters of their group, one step at a time. Pure.
 *
 * <p>A chosen node listens until it has the rows, and then votes. A voter that is no longer chosen
 * goes only when another has taken its place. Silence alone replaces nobody, since any other node
 * would first have to copy all rows.
 *
 * @param members all of the cluster, without those that are fenced
 * @param now the replicas as the leader has them
 * @param answering the Raft peer ids of the nodes that answer
 */
record SeatPolicy(
    ChosenGroup group, List<Member> members, LogMembers now, Set<String> answering, String leader) {

  /** The next change of the replicas, if one is due. */
  Optional<LogMembers> change() {
    var voters = now.voters().stream().map(this::atItsAddress).toList();
    var listeners =
        now.listeners().stream().filter(this::isChosen).map(this::atItsAddress).toList();
    return newListener(voters, listeners)
        .or(() -> fewerVoters(voters, listeners))
        .or(() -> newVoter(voters, listeners))
        .or(() -> Optional.of(new LogMembers(voters, listeners)).filter(kept -> !kept.equals(now)));
  }

  /** The nodes whose replicas the group has let go, so that they may delete them. */
  List<Member> released() {
    return members.stream()
        .filter(node -> runsReplica(node) && !group.chosen().contains(node.nodeId()))
        .filter(node -> !isReplica(node))
        .toList();
  }

  private Optional<LogMembers> newListener(List<LogPeer> voters, List<LogPeer> listeners) {
    return members.stream()
        .filter(node -> !isReplica(node))
        .map(SeatPolicy::peer)
        .filter(peer -> isChosen(peer) && answers(peer))
        .findFirst()
        .map(peer -> new LogMembers(voters, with(listeners, peer)));
  }

  private Optional<LogMembers> fewerVoters(List<LogPeer> voters, List<LogPeer> listeners) {
    var first =
        Comparator.comparing((LogPeer voter) -> member(voter).isPresent())
            .thenComparing(this::answers)
            .thenComparingLong(voter -> -inZoneOf(voter))
            .thenComparing(voter -> voter.id().equals(leader));
    return voters.stream()
        .filter(voter -> !isChosen(voter))
        .min(first)
        .filter(voter -> isDispensable(voter, without(voters, voter)))
        .map(voter -> new LogMembers(without(voters, voter), listeners));
  }

  /** The id of a node that was removed, or has lost its log, never votes again. */
  private boolean isDispensable(LogPeer voter, List<LogPeer> others) {
    return member(voter).isEmpty()
        || (others.size() >= size()
            && (!answers(voter) || others.stream().allMatch(this::isSound)));
  }

  /** An extra voter raises the majority, so there is at most one at a time. */
  private Optional<LogMembers> newVoter(List<LogPeer> voters, List<LogPeer> listeners) {
    return listeners.stream()
        .filter(listener -> answers(listener) && voters.size() <= size())
        .findFirst()
        .map(peer -> new LogMembers(with(voters, peer), without(listeners, peer)));
  }

  private int size() {
    return Math.max(VoterPolicy.FEW, group.chosen().size());
  }

  private long inZoneOf(LogPeer voter) {
    var zone = member(voter).map(Member::zone);
    return now.voters().stream().filter(one -> member(one).map(Member::zone).equals(zone)).count();
  }

  private boolean isSound(LogPeer voter) {
    return answers(voter)
        && member(voter).flatMap(group::phaseOf).equals(Optional.of(Phase.HOLDING));
  }

  private boolean isChosen(LogPeer peer) {
    return member(peer)
        .filter(node -> group.chosen().contains(node.nodeId()) && runsReplica(node))
        .isPresent();
  }

  private boolean runsReplica(Member node) {
    return group.phaseOf(node).filter(Phase::runs).isPresent();
  }

  private boolean isReplica(Member node) {
    return Stream.concat(now.voters().stream(), now.listeners().stream())
        .anyMatch(peer -> peer.id().equals(node.raftPeer()));
  }

  private boolean answers(LogPeer peer) {
    return answering.contains(peer.id());
  }

  private Optional<Member> member(LogPeer peer) {
    return members.stream().filter(node -> node.raftPeer().equals(peer.id())).findFirst();
  }

  private LogPeer atItsAddress(LogPeer peer) {
    return member(peer).map(SeatPolicy::peer).orElse(peer);
  }

  private static LogPeer peer(Member node) {
    return new LogPeer(node.raftPeer(), node.host(), node.raftPort());
  }

  private static List<LogPeer> with(List<LogPeer> peers, LogPeer added) {
    return Stream.concat(peers.stream(), Stream.of(added)).toList();
  }

  private static List<LogPeer> without(List<LogPeer> peers, LogPeer removed) {
    return peers.stream().filter(peer -> !peer.equals(removed)).toList();
  }
}
