package coffer.node.object.hold;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responders;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class ClusterHoldsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private long nanos;
  private boolean reachable = true;
  private CompletionStage<byte[]> answer =
      CompletableFuture.completedStage("b\nc".getBytes(StandardCharsets.US_ASCII));
  private final ReadHolds own = new ReadHolds(() -> nanos);
  private final TwoZones cluster = new TwoZones();
  private final ClusterHolds holds =
      new ClusterHolds(own, () -> false, cluster, cluster, () -> nanos);

  @Test
  void readsInAllZonesCount() {
    own.hold(List.of("a"), _ -> {});
    assertEquals(Optional.of(Set.of("a", "b", "c")), inUse());
  }

  @Test
  void backupThatOnlyAnotherNodeKnowsOfHoldsAllGarbage() {
    var other = new ClusterHolds(own, () -> true, cluster, cluster, () -> nanos);
    answer =
        Responders.call(
            List.of(other.responder()), "/holds/spare", "a\nd".getBytes(StandardCharsets.US_ASCII));

    assertEquals(Optional.of(Set.of("a", "d")), inUse());
  }

  @Test
  void startingNodeDelaysNothing() {
    failWith(PeerException.of(PeerRefusal.STARTING, ""));
    assertEquals(Optional.of(Set.of()), inUse());
  }

  @Test
  void silentNodeIsAwaitedForALimitedTime() {
    failWith(new PeerException.Unanswered("timed out"));
    assertEquals(Optional.empty(), inUse());
    nanos += PATIENCE.toNanos() - 1;
    holds.review();
    assertEquals(Optional.empty(), inUse());
    nanos++;
    assertEquals(Optional.of(Set.of()), inUse());
  }

  @Test
  void nodeThatWasBackIsAwaitedAgain() {
    reachable = false;
    assertEquals(Optional.empty(), inUse());
    nanos += PATIENCE.toNanos();
    assertEquals(Optional.of(Set.of()), inUse());
    reachable = true;
    holds.review();
    reachable = false;
    assertEquals(Optional.empty(), inUse());
  }

  private Optional<Set<String>> inUse() {
    return holds.among(List.of("a", "b", "c", "d"), PATIENCE);
  }

  private void failWith(PeerException failure) {
    answer = CompletableFuture.failedStage(failure);
  }

  private final class TwoZones implements Members, PeerCalls {
    private static Member member(String name) {
      return new Member(name, "zone-" + name, "127.0.0.1", 1, name, Member.State.ACTIVE, "");
    }

    @Override
    public Member self() {
      return member("leader");
    }

    @Override
    public List<Member> all() {
      return List.of(self(), member("other"));
    }

    @Override
    public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
      assertEquals("other", to.nodeId());
      return answer;
    }

    @Override
    public InputStream open(Member to, String path, byte[] body, Duration timeout) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean reachable(Member member) {
      return reachable;
    }
  }
}
