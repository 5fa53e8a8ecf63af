package coffer.node.cluster.topology;

import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.peer.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The policy that selects the voters and listeners of a group. Pure functions.
 *
 * <ul>
 *   <li>A group has five voters if five of its nodes can vote, otherwise three.
 *   <li>Voters are spread evenly over the zones. With three zones or more, none has half of them,
 *       so zones of three, one and one nodes have three voters.
 *   <li>All other members of the zone, or of the cluster, are listeners.
 * </ul>
 *
 * Voters keep their role while possible: only one that leaves or has been silent for long is
 * replaced, and only by a responsive one. With two nodes both vote, so that acknowledged entries
 * are on both, and the group needs both to be up.
 */
public final class VoterPolicy {
  /** The number of voters that survives the loss of one. */
  public static final int FEW = 3;

  /** The number of voters that survives the loss of two. */
  public static final int MANY = 5;

  private static final int ZONES_TO_LOSE_ONE = 3;

  private VoterPolicy() {}

  /** The voters that a group of these members has while all run. */
  public static List<Member> planned(List<Member> members) {
    return voters(members, Evidence.NONE);
  }

  /**
   * Up to {@code count} index nodes, spread over the zones as voters are.
   *
   * @param candidates the nodes that are active and answer
   * @param present the ids of the index nodes so far, which stay if the zones allow it
   */
  public static List<Member> indexNodes(List<Member> candidates, int count, Set<String> present) {
    var kept =
        candidates.stream()
            .filter(node -> present.contains(node.nodeId()))
            .map(Member::raftPeer)
            .collect(Collectors.toSet());
    return choose(
        candidates, count, isZoned(candidates), new Evidence("", kept, Set.of(), Set.of()));
  }

  private static boolean isZoned(List<Member> members) {
    return members.stream().map(Member::zone).distinct().count() >= ZONES_TO_LOSE_ONE;
  }

  /**
   * @param members of the zone, or of all zones
   */
  static LogMembers of(List<Member> members, Evidence known) {
    return split(members, voters(members, known));
  }

  private static List<Member> voters(List<Member> members, Evidence known) {
    var eligible =
        members.stream()
            .filter(member -> member.state() == Member.State.ACTIVE || onlyLeaving(members))
            .toList();
    boolean zoned = isZoned(eligible);
    var few = choose(eligible, FEW, zoned, known);
    var fit = eligible.stream().filter(one -> known.votes(one) || !known.isAway(one)).toList();
    var many = choose(fit, MANY, zoned, known);
    // Three that run survive one more loss, and three of five do not.
    return mayVote(many, known) && spare(many, known) >= spare(few, known) ? many : few;
  }

  /** A group does not raise its majority while a voter is missing. */
  private static boolean mayVote(List<Member> many, Evidence known) {
    return many.size() == MANY
        && (known.voters().size() >= MANY
            || many.stream().map(Member::raftPeer).allMatch(known::answers));
  }

  private static long spare(List<Member> voters, Evidence known) {
    return voters.stream().filter(voter -> !known.isAway(voter)).count() - majority(voters.size());
  }

  /** The size of a quorum. */
  public static int majority(int voters) {
    return voters / 2 + 1;
  }

  /**
   * Up to {@code count} of the candidates.
   *
   * @param zoned whether each zone must have less than a majority
   */
  private static List<Member> choose(
      List<Member> candidates, int count, boolean zoned, Evidence known) {
    int zoneMax = zoned ? count - majority(count) : count;
    var chosen = new ArrayList<Member>();
    ToLongFunction<Member> inItsZone =
        member -> chosen.stream().filter(other -> other.zone().equals(member.zone())).count();
    var best =
        Comparator.comparing(known::isAway)
            .thenComparingLong(inItsZone)
            .thenComparingInt(known::rank)
            .thenComparing(Member::nodeId);
    for (int seat = 0; seat < count; seat++) {
      candidates.stream()
          .filter(member -> !chosen.contains(member) && inItsZone.applyAsLong(member) < zoneMax)
          .min(best)
          .ifPresent(chosen::add);
    }
    return chosen;
  }

  private static boolean onlyLeaving(List<Member> members) {
    return members.stream().allMatch(member -> member.state() == Member.State.LEAVING);
  }

  /** Whether the voters would have a quorum at once. A change to others could never commit. */
  static boolean hasQuorum(LogMembers wished, Evidence known) {
    return wished.voters().stream().map(LogPeer::id).filter(known::answers).count()
        >= majority(wished.voters().size());
  }

  private static LogMembers split(List<Member> members, List<Member> voters) {
    return new LogMembers(
        peers(voters), peers(members.stream().filter(member -> !voters.contains(member)).toList()));
  }

  private static List<LogPeer> peers(List<Member> members) {
    return members.stream()
        .sorted(Comparator.comparing(Member::nodeId))
        .map(member -> new LogPeer(member.raftPeer(), member.host(), member.raftPort()))
        .toList();
  }

  /**
   * The change to make now, if any.
   *
   * @param self id of the leading peer, which must be a member after the change
   */
  public static Optional<LogMembers> change(LogMembers now, LogMembers wished, String self) {
    boolean known =
        wished.voters().stream().anyMatch(peer -> peer.id().equals(self))
            || wished.listeners().stream().anyMatch(peer -> peer.id().equals(self));
    if (!known || wished.voters().isEmpty() || same(now, wished)) {
      return Optional.empty();
    }
    return Optional.of(wished);
  }

  private static boolean same(LogMembers one, LogMembers other) {
    return byId(one.voters()).equals(byId(other.voters()))
        && byId(one.listeners()).equals(byId(other.listeners()));
  }

  private static Map<String, LogPeer> byId(List<LogPeer> peers) {
    var byId = new TreeMap<String, LogPeer>();
    peers.forEach(peer -> byId.put(peer.id(), peer));
    return byId;
  }
}
