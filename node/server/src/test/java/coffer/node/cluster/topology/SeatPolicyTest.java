package coffer.node.cluster.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ChosenGroup.Phase;
import coffer.node.peer.placement.ChosenGroup.State;
import coffer.node.peer.placement.Scope;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Nodes are letters, and their Raft peer ids the same. Replicas read "voters/listeners". */
final class SeatPolicyTest {
  private final List<Member> members = new ArrayList<>(nodes("abcdef"));
  private final Set<String> silent = new HashSet<>();
  private ChosenGroup group =
      ChosenGroup.planned("objects", new Scope.Region(), Set.of()).with(State.READY);
  private LogMembers now = new LogMembers(List.of(), List.of());

  private static List<Member> nodes(String ids) {
    return ids.chars()
        .mapToObj(Character::toString)
        .map(id -> new Member(id, "z" + id, "h" + id, 1, id, Member.State.ACTIVE, ""))
        .toList();
  }

  private static String ids(List<LogPeer> peers) {
    return peers.stream().map(LogPeer::id).sorted().collect(Collectors.joining());
  }

  private void voting(String ids) {
    seat(ids, Phase.HOLDING);
    var peers =
        nodes(ids).stream().map(node -> new LogPeer(node.nodeId(), node.host(), node.raftPort()));
    now = new LogMembers(peers.toList(), List.of());
  }

  private void seat(String ids, Phase phase) {
    for (var node : nodes(ids)) {
      group = group.with(node, phase);
    }
  }

  private void choose(String ids) {
    group = group.choosing(nodes(ids).stream().map(Member::nodeId).collect(Collectors.toSet()));
  }

  private SeatPolicy policy() {
    var answering =
        members.stream()
            .map(Member::raftPeer)
            .filter(id -> !silent.contains(id))
            .collect(Collectors.toSet());
    return new SeatPolicy(group, members, now, answering, "a");
  }

  /** Makes all changes that are due, and returns the replicas after each. */
  private List<String> steps() {
    var steps = new ArrayList<String>();
    for (var next = policy().change(); next.isPresent(); next = policy().change()) {
      now = next.get();
      steps.add(ids(now.voters()) + "/" + ids(now.listeners()));
      assertEquals(steps.size(), Set.copyOf(steps).size(), steps::toString);
    }
    return steps;
  }

  private String released() {
    return policy().released().stream().map(Member::nodeId).collect(Collectors.joining());
  }

  @Test
  void founderAddsTheOthersOnceTheirReplicasRun() {
    voting("a");
    choose("abc");
    seat("bc", Phase.OPENING);
    assertEquals(List.of(), steps());
    seat("bc", Phase.FILLING);
    assertEquals(List.of("a/b", "a/bc", "ab/c", "abc/"), steps());
  }

  @Test
  void voterGoesOnlyWhenItsSuccessorHasAllRows() {
    voting("abc");
    choose("abd");
    seat("d", Phase.FILLING);
    assertEquals(List.of("abc/d", "abcd/"), steps());
    assertEquals("", released());

    seat("d", Phase.HOLDING);
    assertEquals(List.of("abd/"), steps());
    assertEquals("c", released());
  }

  @Test
  void allThreeAreReplacedOneByOneAndTheLeaderLast() {
    voting("abc");
    choose("def");
    seat("def", Phase.HOLDING);
    assertEquals(
        List.of(
            "abc/d", "abc/de", "abc/def", "abcd/ef", "acd/ef", "acde/f", "ade/f", "adef/", "def/"),
        steps());
  }

  @Test
  void silenceAloneReplacesNobody() {
    voting("abc");
    choose("abc");
    silent.add("c");
    assertEquals(List.of(), steps());
  }

  @Test
  void deadVoterGoesAsSoonAsAnotherVotes() {
    voting("abc");
    silent.add("c");
    choose("abd");
    assertEquals(List.of(), steps());
    seat("d", Phase.FILLING);
    assertEquals(List.of("abc/d", "abcd/", "abd/"), steps());
  }

  @Test
  void liveVoterStaysWhileAChosenOneIsSilent() {
    voting("abcd");
    choose("abd");
    silent.add("b");
    assertEquals(List.of(), steps());
  }

  @Test
  void silentNodeIsNeitherAddedNorGivenAVote() {
    voting("abc");
    choose("abd");
    seat("d", Phase.FILLING);
    now = policy().change().orElseThrow();
    silent.add("d");
    assertEquals(List.of(), steps());

    choose("abe");
    seat("e", Phase.FILLING);
    silent.add("e");
    assertEquals(List.of("abc/"), steps());
    assertEquals("d", released());
  }

  @Test
  void idOfALostLogIsDroppedAtOnce() {
    voting("abc");
    choose("abc");
    var refilled = new Member("c", "zc", "hc", 1, "n", Member.State.ACTIVE, "");
    members.set(2, refilled);
    assertEquals(List.of("ab/"), steps());
    group = group.with(refilled, Phase.FILLING);
    assertEquals(List.of("ab/n", "abn/"), steps());
  }

  @Test
  void groupGrowsToFiveAndShrinksToThree() {
    voting("abc");
    choose("abcde");
    seat("de", Phase.HOLDING);
    assertEquals(List.of("abc/d", "abc/de", "abcd/e", "abcde/"), steps());
    choose("ade");
    silent.add("c");
    assertEquals(List.of("abde/", "ade/"), steps());
  }

  @Test
  void voterFollowsItsNodeToANewAddress() {
    voting("abc");
    choose("abc");
    members.set(1, new Member("b", "zb", "elsewhere", 1, "b", Member.State.ACTIVE, ""));
    assertEquals(List.of("abc/"), steps());
    assertEquals("elsewhere", now.voters().get(1).host());
  }
}
