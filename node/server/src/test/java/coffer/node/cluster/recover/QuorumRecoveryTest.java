package coffer.node.cluster.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.StartException;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.LogTail;
import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.route.WireJson;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Of the five voters a to e, only a and b run; either may restart while it is asked. */
final class QuorumRecoveryTest {
  private static final List<String> VOTERS = List.of("a", "b", "c", "d", "e");
  private static final List<Member> NODES =
      VOTERS.stream()
          .map(id -> new Member(id, "zone", "127.0.0.1", 1, id, Member.State.ACTIVE, ""))
          .toList();
  private static final List<String> LOST =
      Stream.of("c", "d", "e").map(id -> "  remove and fence zone/" + id).toList();

  /** A second round follows the first one, since the pause between them is longer than this. */
  private static final Duration TWO_ROUNDS = Duration.ofMillis(500);

  private enum Phase {
    ANSWERS,
    SILENT,
    REFUSES,
    UNREADABLE
  }

  private final List<String> told = new ArrayList<>();
  private final List<String> steps = new ArrayList<>();
  private final Map<String, List<Phase>> phases = new HashMap<>();
  private final List<Survivor.Chosen> chosen = new ArrayList<>();
  private boolean withoutIndexNodes;

  @Test
  void survivorThatFallsSilentInItsRestartIsNotFenced() {
    behaves("a", Phase.ANSWERS);
    behaves("b", Phase.ANSWERS, Phase.SILENT, Phase.SILENT, Phase.ANSWERS);

    assertEquals("not confirmed", refusal(TWO_ROUNDS, Duration.ofMinutes(1), false));
    assertEquals(LOST, fenced());
  }

  @Test
  void ownNodeThatIsStartingIsWaitedFor() {
    behaves("a", Phase.REFUSES, Phase.SILENT, Phase.ANSWERS);
    behaves("b", Phase.ANSWERS);

    assertEquals("not confirmed", refusal(Duration.ZERO, Duration.ofMinutes(1), false));
    assertEquals(LOST, fenced());
    assertTrue(told.contains("coffer: waiting up to 60 s for zone/a to start"), told.toString());
  }

  @Test
  void survivorThatStopsAfterTheQuestionEndsTheRecoveryWithoutChange() {
    behaves("a", Phase.ANSWERS);
    behaves("b", Phase.ANSWERS, Phase.SILENT);

    var refusal = refusal(Duration.ZERO, Duration.ZERO, true);

    assertTrue(refusal.startsWith("node zone/b was reached, but does not report"), refusal);
    assertEquals(List.of(), steps);
  }

  @Test
  void nodeWhoseAnswerCannotBeReadIsNotTakenForLost() {
    behaves("a", Phase.ANSWERS);
    behaves("b", Phase.UNREADABLE);

    var refusal = refusal(Duration.ZERO, Duration.ZERO, true);

    assertTrue(refusal.startsWith("node zone/b was reached, but does not report"), refusal);
    assertEquals(List.of(), steps);
  }

  @Test
  void recoveryIsRefusedWhileNoIndexNodeAnswers() {
    behaves("a", Phase.ANSWERS);
    behaves("b", Phase.ANSWERS);
    var holding = ChosenGroup.Phase.HOLDING;
    chosen.add(new Survivor.Chosen("objects", Map.of("c", holding, "d", holding, "e", holding)));

    var refusal = refusal(Duration.ZERO, Duration.ZERO, true);
    assertTrue(refusal.startsWith("no survivor has the index of the group objects"), refusal);
    assertTrue(refusal.contains("Start zone/c or zone/d or zone/e"), refusal);
    assertTrue(refusal.contains("restore a backup"), refusal);
    assertTrue(refusal.contains("--without-index-nodes"), refusal);
    assertEquals(List.of(), steps);

    withoutIndexNodes = true;
    assertEquals("not confirmed", refusal(Duration.ZERO, Duration.ZERO, false));
    assertEquals(LOST, fenced());
    assertTrue(told.stream().anyMatch(line -> line.contains("ALL buckets of the group objects")));
  }

  /** One phase for each time that the node is asked; it stays in the last one. */
  private void behaves(String node, Phase... inTurn) {
    phases.put(node, new ArrayList<>(List.of(inTurn)));
  }

  private List<String> fenced() {
    return told.stream().filter(line -> line.contains("remove and fence")).toList();
  }

  private String refusal(Duration patience, Duration startMax, boolean consents) {
    var operator =
        new Operator() {
          @Override
          public void tell(String line) {
            told.add(line);
          }

          @Override
          public boolean givesUpIndexNodes() {
            return withoutIndexNodes;
          }

          @Override
          public void requireConsent() {
            if (!consents) {
              throw new StartException("not confirmed");
            }
          }
        };
    var recovery = new QuorumRecovery(new Nodes(), NODES, operator, startMax);
    var refused = assertThrows(StartException.class, () -> recovery.run("a", patience));
    return String.valueOf(refused.getMessage());
  }

  private final class Nodes implements FakePeerCalls {
    @Override
    public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
      if (path.equals(PeerPath.RECOVERY_LOSS.text())) {
        return CompletableFuture.completedFuture("[]".getBytes(StandardCharsets.UTF_8));
      }
      if (!path.equals(PeerPath.RECOVERY_HOLDINGS.text())) {
        steps.add(path);
      }
      var left = phases.getOrDefault(to.nodeId(), List.of(Phase.SILENT));
      return switch (left.size() > 1 ? left.removeFirst() : left.getFirst()) {
        case ANSWERS -> CompletableFuture.completedFuture(holdings(to));
        case UNREADABLE -> CompletableFuture.completedFuture("{}".getBytes(StandardCharsets.UTF_8));
        case SILENT -> CompletableFuture.failedFuture(new PeerException.Unreached(""));
        case REFUSES ->
            CompletableFuture.failedFuture(PeerException.of(PeerRefusal.UNAVAILABLE, ""));
      };
    }

    private byte[] holdings(Member self) {
      var log = new LogTail(1, new LogPosition(1, 5), List.of(), List.of(VOTERS));
      var replicas = List.of(new Survivor.Replica(RecoveryPlan.REGION, false, log));
      return WireJson.text(new Survivor(self, NODES, replicas, Set.of(), chosen))
          .getBytes(StandardCharsets.UTF_8);
    }
  }
}
