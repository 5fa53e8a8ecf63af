package coffer.node.cluster.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.admin.AdminException;
import coffer.node.admin.PeerForwarding;
import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerNode;
import coffer.node.peer.PeerPath;
import coffer.node.peer.Responders;
import coffer.node.peer.tls.AuthorityState;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.TlsException;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of rotations among three nodes with real files, whose calls stay in memory. */
final class AuthorityRotationTest {
  private static final RotationRequest PLAIN = new RotationRequest(false, false, false, List.of());
  private static final RotationRequest PREPARE = new RotationRequest(true, false, false, List.of());
  private static final RotationRequest FINISH = new RotationRequest(false, true, false, List.of());
  private static final List<String> IDS = List.of("a", "b", "c");

  private final List<Member> members = new ArrayList<>();
  private final Map<String, ClusterAuthority> authorities = new HashMap<>();
  private final Map<String, RotationMember> running = new HashMap<>();
  private final AtomicInteger stepsUntilCrash = new AtomicInteger();

  @TempDir private Path folder;

  private record Listed(Member self, List<Member> all) implements Members {}

  @BeforeEach
  void createCluster() {
    var first = PeerNode.authority(folder.resolve("a"));
    for (var id : IDS) {
      members.add(PeerNode.member(id, 1));
      ClusterAuthority.adopt(
          folder.resolve(id),
          PeerNode.rootKey(),
          first.certificate(),
          first.exportKey(),
          Clock.systemUTC());
    }
    startAll(/* usedByClients= */ false);
  }

  private void startAll(boolean usedByClients) {
    stepsUntilCrash.set(Integer.MAX_VALUE);
    FakePeerCalls calls = (to, _, body, _) -> deliver(to, body);
    for (var member : members) {
      var authority = PeerNode.authority(folder.resolve(member.nodeId()));
      authorities.put(member.nodeId(), authority);
      running.put(
          member.nodeId(),
          new RotationMember(
              authority, usedByClients, new Listed(member, members), calls, this::unlessCrashed));
    }
  }

  private void unlessCrashed(Runnable change) {
    if (stepsUntilCrash.getAndDecrement() <= 0) {
      throw new TlsException("crashed");
    }
    change.run();
  }

  private CompletionStage<byte[]> deliver(Member to, byte[] body) {
    var node = running.get(to.nodeId());
    if (node == null) {
      return CompletableFuture.failedStage(new IOException("connection refused"));
    }
    return Responders.call(List.of(node.responder()), PeerPath.AUTHORITY.text(), body);
  }

  private AuthorityRotation on(String id) {
    var node = Objects.requireNonNull(running.get(id));
    return new AuthorityRotation(
        () -> Optional.of(node),
        new PeerForwarding(node.members(), PeerCalls.NONE),
        () -> {},
        Duration.ZERO);
  }

  private AuthorityState state(String id) {
    return Objects.requireNonNull(authorities.get(id)).state();
  }

  private void assertRefused(String reason, RotationRequest request) {
    var before = IDS.stream().map(this::state).toList();
    var refusal = Reason.of(assertThrows(AdminException.class, () -> on("a").rotate(request)));
    assertTrue(refusal.contains(reason), refusal);
    assertEquals(before, IDS.stream().map(this::state).toList());
  }

  private static RotationRequest without(String... ids) {
    return new RotationRequest(false, false, false, List.of(ids));
  }

  /** One node creates the authority, and each of the three then takes four steps. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  void crashAtAnyStepKeepsTheNodesConnectedAndAnotherNodeResumes(int steps) {
    stepsUntilCrash.set(steps);
    assertThrows(AdminException.class, () -> on("b").rotate(PLAIN));
    startAll(/* usedByClients= */ false);

    for (var id : IDS) {
      var trusted = Arrays.asList(state(id).signing(), state(id).other());
      IDS.forEach(
          peer -> assertTrue(trusted.contains(state(peer).signing()), id + " refuses " + peer));
    }
    var interrupted = on("c").report();
    assertEquals(steps == 0, interrupted.complete());
    var resumed = on("c").rotate(PLAIN);
    assertTrue(resumed.complete());
    assertNotEquals(interrupted.fingerprint(), resumed.fingerprint());
    assertEquals(PeerNode.rootKey().fingerprint(), resumed.rootKey());
  }

  @Test
  void clientsAreGivenTheAuthorityThatTheRotationEndsWith() {
    startAll(/* usedByClients= */ true);
    assertRefused("clients trust this authority", PLAIN);
    assertRefused("no rotation has been prepared", FINISH);
    var prepared = on("b").rotate(PREPARE);
    assertFalse(prepared.complete());
    assertEquals(prepared, on("c").rotate(PREPARE));
    var finished = on("a").rotate(FINISH);
    assertTrue(finished.complete());
    assertEquals(prepared.fingerprint(), finished.fingerprint());
    assertEquals(finished, on("a").rotate(FINISH));
  }

  @Test
  void memberThatIsDownStopsTheRotationUnlessItIsLeftOut() {
    running.remove("c");
    assertRefused("connection refused", PLAIN);
    assertFalse(on("a").rotate(without("c")).complete());
    assertEquals(2, state("b").signing().generation());
  }

  @Test
  void leavingMemberNeverGetsTheNewKey() {
    members.set(2, members.getLast().in(Member.State.LEAVING));
    assertRefused("is being decommissioned", PLAIN);
    assertFalse(on("a").rotate(without("c")).complete());
    assertEquals(1, state("c").newest().generation());
  }

  @Test
  void badRequestsChangeNothing() {
    assertRefused("only one of", new RotationRequest(true, true, false, List.of()));
    assertRefused("there is no node", without("d"));
    assertRefused("the node that is asked", without("a"));
    assertRefused("no majority", without("b", "c"));
  }
}
