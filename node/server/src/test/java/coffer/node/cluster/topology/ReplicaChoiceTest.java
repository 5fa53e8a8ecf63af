package coffer.node.cluster.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Five nodes of one zone, named by their last digit. The third leads, and is newly elected. */
final class ReplicaChoiceTest implements PeerCalls {
  private final List<Member> members = new ArrayList<>(VoterPolicyTest.cluster(1, 5));
  private final Set<String> down = new HashSet<>();
  private final Set<String> refusing = new HashSet<>();
  private final Map<String, Duration> silences = new HashMap<>();
  private int calls;

  @Test
  void growsToFiveAndThenAsksNobody() {
    assertEquals("12345", after("123"));
    assertEquals("12345", after("1234"));
    calls = 0;
    assertEquals("12345", after("12345"));
    assertEquals(0, calls);
  }

  @Test
  void nodeThatRefusesTheQuestionDoesNotBecomeAVoter() {
    refusing.add("1-5");
    assertEquals("123", after("123"));
  }

  @Test
  void doesNotGrowWhileOneOfFiveIsDown() {
    down.add("1-5");
    assertEquals("123", after("123"));
    assertEquals("345", after("345"));
    assertEquals("123", after("1234"), "an interrupted growth");
  }

  @Test
  void nodeWhoseLogIsStoppedDoesNotBecomeAVoter() {
    silences.put("peer-1-5", Duration.ofSeconds(6));
    assertEquals("123", after("123"));
  }

  @Test
  void shrinksToThoseThatAnswer() {
    leave(5);
    assertEquals("123", after("12345"));
    down.add("1-1");
    assertEquals("234", after("12345"));
  }

  @Test
  void neverChangesToVotersWithoutAQuorum() {
    leave(4);
    leave(5);
    down.addAll(List.of("1-1", "1-2"));
    assertEquals("12345", after("12345"));
  }

  private void leave(int node) {
    members.set(node - 1, members.get(node - 1).in(Member.State.LEAVING));
  }

  /** The voters after one decision. */
  private String after(String voters) {
    var peers =
        members.stream()
            .map(one -> new LogPeer(one.raftPeer(), one.host(), one.raftPort()))
            .toList();
    var voting = peers.stream().filter(peer -> voters.contains(digit(peer.id()))).toList();
    var now = new LogMembers(voting, peers.stream().filter(one -> !voting.contains(one)).toList());
    var next = new ReplicaChoice(this).next(members.get(2), now, members, silences).orElse(now);
    return String.join(
        "", VoterPolicyTest.voters(next).stream().map(ReplicaChoiceTest::digit).toList());
  }

  private static String digit(String peer) {
    return peer.substring(peer.length() - 1);
  }

  @Override
  public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
    calls++;
    if (down.contains(to.nodeId())) {
      return NONE.call(to, path, body, timeout);
    }
    return refusing.contains(to.nodeId())
        ? CompletableFuture.failedFuture(PeerException.of(PeerRefusal.FENCED, ""))
        : CompletableFuture.completedFuture(body);
  }

  @Override
  public InputStream open(Member to, String path, byte[] body, Duration timeout)
      throws IOException {
    return NONE.open(to, path, body, timeout);
  }

  @Override
  public boolean reachable(Member member) {
    return !down.contains(member.nodeId());
  }
}
