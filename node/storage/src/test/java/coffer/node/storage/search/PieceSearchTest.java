package coffer.node.storage.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class PieceSearchTest {
  private static final String ONE = "03" + "1".repeat(30);
  private static final String TWO = "03" + "2".repeat(30);

  private record Found(Slot slot) implements PieceSearch.Reported {}

  private final List<Member> nodes =
      Stream.of("a", "b")
          .map(id -> new Member(id, "z", "h", 1, id, Member.State.ACTIVE, ""))
          .toList();
  private final List<String> calls = new ArrayList<>();
  private final Set<String> silent = new HashSet<>();

  private PieceSearch<Found> search(Patience patience, PieceSearch.Question<Found> answers) {
    return new PieceSearch<>(
        nodes,
        (node, blobIds) -> {
          calls.add(node.nodeId() + blobIds.size());
          return answers.ask(node, blobIds);
        },
        patience,
        silent);
  }

  private static CompletionStage<List<Found>> copies(Member node, List<String> blobIds) {
    return CompletableFuture.completedStage(
        blobIds.stream().map(id -> new Found(new Slot(PieceId.parse(id), node.nodeId()))).toList());
  }

  @Test
  void widerRoundAsksOnlyWhatIsNew() throws InterruptedException {
    var search = search(Patience.ONCE, PieceSearchTest::copies);
    search.ask(node -> node.nodeId().equals("b") ? Stream.of(ONE, ONE) : Stream.empty());
    assertFalse(search.hasAnswered(nodes.getFirst(), ONE));
    search.ask(_ -> Stream.of(ONE, TWO));
    search.ask(_ -> Stream.of(ONE, TWO));
    assertEquals(List.of("b1", "a2", "b1"), calls);
    assertEquals(
        List.of("b", "a"), search.found(ONE).stream().map(one -> one.slot().nodeId()).toList());
  }

  @Test
  @Timeout(10)
  void nodesAreAskedAtOnce() throws InterruptedException {
    var slow = new CompletableFuture<List<Found>>();
    var search =
        search(
            Patience.ONCE,
            (node, blobIds) -> {
              if (node.equals(nodes.getFirst())) {
                return slow;
              }
              slow.complete(List.of());
              return copies(node, blobIds);
            });
    search.ask(_ -> Stream.of(ONE));
    assertTrue(search.hasAnswered(nodes.getFirst(), ONE));
    assertEquals(1, search.found(ONE).size());
  }

  @Test
  void silenceIsNoAnswerAndIsWaitedForOnce() throws InterruptedException {
    PieceSearch.Question<Found> withoutA =
        (node, blobIds) ->
            node.equals(nodes.getFirst())
                ? CompletableFuture.failedStage(new PeerException.Unanswered("too late"))
                : copies(node, blobIds);
    var search = search(Patience.SHORT, withoutA);
    search.ask(_ -> Stream.of(ONE));
    search(Patience.SHORT, withoutA).ask(_ -> Stream.of(TWO));
    assertFalse(search.hasAnswered(nodes.getFirst(), ONE));
    assertEquals(Set.of("a"), silent);
    assertEquals(List.of("a1", "b1", "b1"), calls);
  }

  @Test
  void refusedQuestionIsRepeated() throws InterruptedException {
    var search =
        search(
            Patience.SHORT,
            (node, blobIds) ->
                calls.size() == 1
                    ? CompletableFuture.failedStage(PeerException.of(PeerRefusal.BUSY, ""))
                    : copies(node, blobIds));
    search.ask(_ -> Stream.of(ONE));
    assertEquals(List.of("a1", "b1", "a1"), calls);
    assertEquals(2, search.found(ONE).size());
  }

  @Test
  @Timeout(10)
  void timeLimitEndsTheWaitForANodeThatHangs() throws InterruptedException {
    var search = search(Patience.ONCE.atMost(Duration.ZERO), (_, _) -> new CompletableFuture<>());
    search.ask(_ -> Stream.of(ONE));
    assertEquals(Set.of("a", "b"), silent);
  }
}
