package coffer.node.cluster.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.check.Question;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responders;
import coffer.node.runtime.pace.PaceLimits;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Rates;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pace of four nodes, of which one is starting and one is down. */
final class ClusterPaceTest {
  private static final long MIB = 1 << 20;
  private static final List<Member> ALL =
      Stream.of("a", "b", "down", "starting")
          .map(id -> new Member(id, "z", "h", 1, id, Member.State.ACTIVE, id))
          .toList();

  private final Pacing here = new Pacing(PaceLimits.USUAL, () -> 0, Pacing.Peers.NONE);
  private final Pacing there = new Pacing(PaceLimits.USUAL, () -> 0, Pacing.Peers.NONE);
  private final ClusterPace a = new ClusterPace(here, new Seen(ALL.get(0), ALL), new Calls());
  private final ClusterPace b = new ClusterPace(there, new Seen(ALL.get(1), ALL), new Calls());

  private record Seen(Member self, List<Member> all) implements Members {}

  private final class Calls implements PeerCalls {
    @Override
    public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {

      return switch (to.nodeId()) {
        case "b" -> Responders.call(b.responders(), path, body);
        case "starting" ->
            CompletableFuture.failedStage(PeerException.of(PeerRefusal.UNAVAILABLE, ""));
        default -> CompletableFuture.failedStage(new PeerException.Unreached(""));
      };
    }

    @Override
    public InputStream open(Member to, String path, byte[] body, Duration timeout)
        throws IOException {
      throw new IOException("no streams");
    }

    @Override
    public boolean reachable(Member member) {
      return true;
    }
  }

  private List<String> cap(long bytes, boolean all) {
    var answer = a.answer(new Question.Pace(null, bytes, null, null, null, false, all));
    return answer.toCompletableFuture().join().nodes().stream()
        .map(node -> node.node() + " " + Optional.ofNullable(node.failure()).orElse("ok"))
        .toList();
  }

  @Test
  void changeGoesToOneNodeOrToAll() {
    assertEquals(List.of("z/a ok"), cap(20 * MIB, false));
    assertEquals(new Rates(8 * MIB, 20 * MIB), here.limits().repair());
    assertEquals(PaceLimits.USUAL, there.limits());
    assertEquals(
        List.of("z/a ok", "z/b ok", "z/down it does not answer", "z/starting it does not answer"),
        cap(MIB, true));
    assertEquals(new Rates(MIB, MIB), there.limits().repair());
    a.answer(new Question.Pace(null, null, null, null, null, true, true))
        .toCompletableFuture()
        .join();
    assertEquals(
        List.of(PaceLimits.USUAL, PaceLimits.USUAL), List.of(here.limits(), there.limits()));
  }

  @Test
  void invalidChangeIsRefusedByName() {
    assertEquals(List.of("z/a repair.cap must be from 64 KiB to 1 TiB per second"), cap(1, false));
    assertEquals(PaceLimits.USUAL, here.limits());
  }

  @Test
  void nodeThatWasReachedIsToldFromOneThatIsDown() {
    var reports =
        new PeerLoads(new Seen(ALL.get(0), ALL), new Calls())
            .reports()
            .toCompletableFuture()
            .join();
    assertEquals(
        Map.of("b", there.report().length, "starting", 0),
        reports.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().length)));
  }
}
