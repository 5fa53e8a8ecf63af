package coffer.node.cluster.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.peer.Member;
import coffer.node.peer.Member.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class VoterPolicyTest {

  static Member member(String zone, String id, State state) {
    return new Member(id, zone, "10.0.0.1", 7350, "peer-" + id, state, "");
  }

  static List<Member> cluster(int zones, int nodes) {
    var members = new ArrayList<Member>();
    for (int zone = 1; zone <= zones; zone++) {
      for (int node = 1; node <= nodes; node++) {
        members.add(member("zone" + zone + "-az1", zone + "-" + node, State.ACTIVE));
      }
    }
    return members;
  }

  private static LogMembers chosen(List<Member> members, List<String> present, Set<String> silent) {
    return VoterPolicy.of(members, new Evidence("", Set.copyOf(present), silent, Set.of()));
  }

  /** Zones of these sizes. */
  private static List<Member> zones(int... sizes) {
    return cluster(sizes.length, 9).stream()
        .filter(one -> one.nodeId().charAt(2) - '0' <= sizes[one.nodeId().charAt(0) - '1'])
        .toList();
  }

  private static List<Long> spread(List<Member> voters) {
    return voters.stream()
        .collect(Collectors.groupingBy(Member::zone, Collectors.counting()))
        .values()
        .stream()
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  static List<String> voters(LogMembers replicas) {
    return replicas.voters().stream().map(LogPeer::id).toList();
  }

  @Test
  void standaloneNodeIsOnlyVoter() {
    var one = cluster(1, 1);
    assertEquals(List.of("peer-1-1"), voters(chosen(one, List.of(), Set.of())));
  }

  @Test
  void fiveVotersWhereTheyDoNotPutAMajorityInOneOfThreeZones() {
    assertEquals(List.of(3L), spread(VoterPolicy.planned(zones(4))));
    assertEquals(List.of(5L), spread(VoterPolicy.planned(zones(6))));
    assertEquals(List.of(3L, 2L), spread(VoterPolicy.planned(zones(4, 4))));
    assertEquals(List.of(4L, 1L), spread(VoterPolicy.planned(zones(4, 1))));
    assertEquals(List.of(1L, 1L, 1L), spread(VoterPolicy.planned(zones(4, 1, 1))));
    assertEquals(List.of(2L, 2L, 1L), spread(VoterPolicy.planned(zones(3, 3, 3))));
    assertEquals(List.of(1L, 1L, 1L), spread(VoterPolicy.planned(zones(1, 1, 1, 1))));
    assertEquals(List.of(2L, 1L, 1L, 1L), spread(VoterPolicy.planned(zones(3, 1, 1, 1))));
    assertEquals(List.of(1L, 1L, 1L, 1L, 1L), spread(VoterPolicy.planned(zones(3, 3, 1, 1, 1, 1))));
  }

  @Test
  void anyChoiceIsOddSurvivesAZoneAndIsKept() {
    var random = new Random(5);
    for (int run = 0; run < 2_000; run++) {
      var members = zones(random.ints(1 + random.nextInt(6), 1, 5).toArray());
      var peers = members.stream().map(Member::raftPeer).toList();
      var present = peers.stream().filter(_ -> random.nextBoolean()).limit(5).toList();
      var silent = Set.copyOf(peers.stream().filter(_ -> random.nextInt(5) == 0).toList());
      var voters = voters(chosen(members, present, silent));
      var about = "%s of %s without %s".formatted(voters, peers, silent);
      assertTrue(voters.size() % 2 == 1 || members.size() == 2, about);
      var voting = members.stream().filter(one -> voters.contains(one.raftPeer())).toList();
      assertTrue(
          spread(members).size() < 3 || 2 * spread(voting).getFirst() < voters.size(), about);
      assertEquals(voters, voters(chosen(members, voters, silent)), about);
    }
  }

  @Test
  void fiveVotersBecomeThreeOnlyIfThatSurvivesMore() {
    var members = cluster(1, 5);
    var five = voters(chosen(members, List.of(), Set.of()));
    assertEquals(five, voters(chosen(members, five, Set.of("peer-1-1"))));
    var three = voters(chosen(members, five, Set.of("peer-1-1", "peer-1-3")));
    assertEquals(List.of("peer-1-2", "peer-1-4", "peer-1-5"), three);
    assertEquals(three, voters(chosen(members, three, Set.of("peer-1-1"))));
    assertEquals(five, voters(chosen(members, three, Set.of())));
  }

  @Test
  void silentZoneKeepsOneVoterOfFive() {
    var members = cluster(3, 2);
    var five = List.of("peer-1-1", "peer-1-2", "peer-2-1", "peer-2-2", "peer-3-1");
    assertEquals(
        List.of("peer-1-1", "peer-2-1", "peer-2-2", "peer-3-1", "peer-3-2"),
        voters(chosen(members, five, Set.of("peer-1-1", "peer-1-2"))));
  }

  @Test
  void twoZonesShareRegionVoters() {
    var chosen = chosen(cluster(2, 2), List.of("peer-1-2"), Set.of());
    assertEquals(List.of("peer-1-1", "peer-1-2", "peer-2-1"), voters(chosen));
  }

  @Test
  void reachableVotersAreKept() {
    var present = List.of("peer-1-3", "peer-2-2", "peer-2-3", "peer-3-1", "peer-3-3");
    assertEquals(present, voters(chosen(cluster(3, 3), present, Set.of())));
    var zone = cluster(1, 4);
    var voting = List.of("peer-1-2", "peer-1-3", "peer-1-4");
    assertEquals(voting, voters(chosen(zone, voting, Set.of())));
  }

  @Test
  void unreachableVoterIsReplacedByReachableNode() {
    var present = List.of("peer-1-1", "peer-2-1", "peer-3-1");
    assertEquals(
        List.of("peer-1-1", "peer-2-2", "peer-3-1"),
        voters(chosen(zones(1, 2, 1), present, Set.of("peer-2-1"))));
    assertEquals(present, voters(chosen(zones(1, 2, 1), present, Set.of("peer-2-1", "peer-2-2"))));
    assertEquals(
        List.of("peer-1-1", "peer-1-2", "peer-1-3"),
        voters(
            chosen(
                cluster(1, 3), List.of("peer-1-1", "peer-1-2", "peer-1-3"), Set.of("peer-1-2"))));
  }

  @Test
  void leavingNodeBecomesListener() {
    var members = new ArrayList<>(cluster(1, 3));
    members.add(member("zone1-az1", "1-4", State.LEAVING));
    var chosen = chosen(members, List.of("peer-1-1", "peer-1-2", "peer-1-4"), Set.of());
    assertEquals(List.of("peer-1-1", "peer-1-2", "peer-1-3"), voters(chosen));
    assertEquals(List.of("peer-1-4"), chosen.listeners().stream().map(LogPeer::id).toList());
  }

  @Test
  void unnecessaryChangesAreAvoided() {
    var members = cluster(1, 3);
    var now = chosen(members, List.of(), Set.of());
    assertTrue(VoterPolicy.change(now, now, "peer-1-1").isEmpty());
    var none = new LogMembers(List.of(), List.of());
    assertTrue(VoterPolicy.change(now, none, "peer-1-1").isEmpty());
    assertTrue(VoterPolicy.change(none, now, "peer-of-nobody").isEmpty());
    assertEquals(now, VoterPolicy.change(none, now, "peer-1-1").orElseThrow());
  }

  @Test
  void changedAddressIsUpdated() {
    var now = chosen(cluster(1, 1), List.of(), Set.of());
    var moved = new Member("1-1", "zone1-az1", "10.0.0.9", 7350, "peer-1-1", State.ACTIVE, "");
    var wished = chosen(List.of(moved), List.of("peer-1-1"), Set.of());
    assertEquals(wished, VoterPolicy.change(now, wished, "peer-1-1").orElseThrow());
  }
}
