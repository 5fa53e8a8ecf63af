package coffer.node.cluster.census;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.census.Holding.State;
import coffer.node.cluster.census.NodeCopies.Held;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.search.Patience;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The state of a blob in a cluster of four nodes. */
final class HoldingsTest {
  private static final Scope REGION = new Scope.Region();
  private static final String BLOB = "03" + "7".repeat(30);

  private final List<Member> members =
      Stream.of("a", "b", "c", "d")
          .map(id -> new Member(id, "z", "h", 1, id, Member.State.ACTIVE, ""))
          .toList();
  private final List<Member> targets = Placement.targets(REGION, BLOB, members);
  private final Member spare =
      members.stream().filter(node -> !targets.contains(node)).findFirst().orElseThrow();

  /** Whether each copy is sound. */
  private final Map<Member, Boolean> copies = new HashMap<>();

  private final Set<Member> down = new HashSet<>();
  private final Set<Member> withAbsentDrive = new HashSet<>();
  private final Map<Member, Held> withReadOnlyDrive = new HashMap<>();
  private final List<Member> asked = new ArrayList<>();
  private Consumer<Member> onAsked = node -> {};
  private Function<String, CompletionStage<Boolean>> onVerify =
      _ -> {
        throw new AssertionError("a count reads no data");
      };

  private final class Nodes implements NodeCopies {
    @Override
    public CompletionStage<Held> pieces(Member node, List<String> blobIds) {
      asked.add(node);
      onAsked.accept(node);
      return down.contains(node)
          ? CompletableFuture.failedStage(new PeerException.Unanswered("down"))
          : CompletableFuture.completedStage(Held.decode(held(node).encode()));
    }

    @Override
    public CompletionStage<Held> readablePieces(Member node, List<String> blobIds) {
      return CompletableFuture.completedStage(withReadOnlyDrive.getOrDefault(node, held(node)));
    }

    private Held held(Member node) {
      return new Held(
          copies.containsKey(node) ? List.of(BLOB) : List.of(),
          copies.getOrDefault(node, true) ? Set.of() : Set.of(BLOB),
          withAbsentDrive.contains(node));
    }

    @Override
    public CompletionStage<Boolean> verify(Member node, String blobId, int chunk) {
      return onVerify.apply(blobId);
    }

    @Override
    public CompletionStage<Boolean> doubt(Member node, Scope scope, String blobId) {
      throw new AssertionError("a count changes nothing");
    }
  }

  private Holding holding() throws InterruptedException {
    return new Holdings(new Nodes(), REGION, ClusterMap.hashed(members), List.of())
        .of(List.of(BLOB))
        .getFirst();
  }

  @ParameterizedTest
  @CsvSource({"true, true", "false, false"})
  void nodeThatRefusesOnePieceIsAskedAboutTheNext(boolean refuses, boolean askedAgain)
      throws InterruptedException {
    var failure =
        refuses
            ? PeerException.of(PeerRefusal.UNAVAILABLE, "out of service")
            : new PeerException.Unanswered("too late");
    onVerify =
        piece ->
            piece.equals(BLOB)
                ? CompletableFuture.failedStage(failure)
                : CompletableFuture.completedStage(true);
    var holdings = new Holdings(new Nodes(), REGION, ClusterMap.hashed(members), List.of());
    assertEquals(Optional.empty(), holdings.verify(new Slot(PieceId.parse(BLOB), "a"), 0));
    var next = new Slot(PieceId.parse("03" + "8".repeat(30)), "a");
    assertEquals(askedAgain, holdings.verify(next, 0).isPresent());
    assertTrue(holdings.anyUnasked(), "the first piece is not known to be lost");
  }

  @Test
  void soundCopiesOnReadOnlyDrivesAreReadableButNoRedundancy() throws InterruptedException {
    withAbsentDrive.addAll(targets);
    targets.forEach(
        node -> withReadOnlyDrive.put(node, new Held(List.of(BLOB), Set.of(BLOB), true)));
    assertEquals(State.UNAVAILABLE, holding().state());

    withReadOnlyDrive.replaceAll((_, _) -> new Held(List.of(BLOB), Set.of(), true));
    assertEquals(Set.copyOf(holding().lacking()), Set.copyOf(holding().readable()));
    var map = ClusterMap.hashed(members);
    var tally = new CensusTally();
    tally.add(holding(), 1, new BlobVerdict(map, REGION));
    var census =
        tally.census(REGION.id(), BlobCensus.Basis.of(map, REGION, _ -> true, _ -> 1), 1, false);
    assertEquals(Map.of(State.AT_RISK, 1L), census.states());
    assertEquals(1, census.onReadOnlyDrives());
    assertEquals(0, new BlobVerdict(map, REGION).margin(holding()).nodes());

    copies.put(targets.getFirst(), true);
    assertEquals(List.of(), holding().readOnly());
  }

  @Test
  void wholeBlobIsAskedForAtItsTargetsAlone() throws InterruptedException {
    targets.forEach(node -> copies.put(node, true));
    assertEquals(State.WHOLE, holding().state());
    assertEquals(Set.copyOf(targets), Set.copyOf(asked));
  }

  @Test
  void countAsksAgainAfterATimeout() throws InterruptedException {
    targets.forEach(node -> copies.put(node, true));
    var busy = targets.getFirst();
    down.add(busy);
    onAsked = _ -> down.removeIf(node -> Collections.frequency(asked, node) > 1);
    var holdings =
        new Holdings(
            new Nodes(),
            REGION,
            ClusterMap.hashed(members),
            List.of(),
            Holdings.Told.NOTHING,
            Patience.whileWanted(() -> true));
    assertEquals(State.WHOLE, holdings.of(List.of(BLOB)).getFirst().state());
    assertEquals(Set.of(), holdings.silent());
  }

  @Test
  @Timeout(10)
  void countThatIsNotWantedWaitsForNobody() {
    var never = new CompletableFuture<Void>();
    assertThrows(ExecutionException.class, () -> Patience.whileWanted(() -> false).await(never));
  }

  @Test
  void copyOfAStandInCounts() throws InterruptedException {
    targets.forEach(node -> copies.put(node, true));
    down.add(targets.getFirst());
    assertEquals(State.DEGRADED, holding().state());
    copies.put(spare, true);
    assertEquals(State.MISPLACED, holding().state());
    assertEquals(
        List.of(targets.getFirst().nodeId()),
        holding().lacking().stream().map(Slot::nodeId).toList());
  }

  @Test
  void blobLacksTheCopyOfAJoiningReplacement() throws InterruptedException {
    var two = members.subList(0, 2);
    two.forEach(node -> copies.put(node, true));
    var leaving = members.get(2).in(Member.State.LEAVING);
    var joining = members.get(3).in(Member.State.JOINING);
    assertEquals(State.WHOLE, stateWith(two, leaving));
    assertEquals(State.DEGRADED, stateWith(two, joining));
    assertEquals(State.DEGRADED, stateWith(two, leaving, joining));
    copies.put(leaving, true);
    assertEquals(State.WHOLE, stateWith(two, leaving, joining));
  }

  private State stateWith(List<Member> active, Member... others) throws InterruptedException {
    var all = Stream.concat(active.stream(), Stream.of(others)).toList();
    return new Holdings(new Nodes(), REGION, ClusterMap.hashed(all), List.of())
        .of(List.of(BLOB))
        .getFirst()
        .state();
  }

  @Test
  void blobIsLostOnlyIfEveryNodeAndDriveAnswers() throws InterruptedException {
    copies.put(targets.getFirst(), false);
    assertEquals(State.LOST, holding().state());
    withAbsentDrive.add(spare);
    assertEquals(State.UNAVAILABLE, holding().state());
    withAbsentDrive.clear();
    down.add(spare);
    assertEquals(State.UNAVAILABLE, holding().state());
  }

  @Test
  void blobThatMovesWhileItIsSoughtIsNotLost() throws InterruptedException {
    onAsked =
        node -> {
          if (node.equals(spare)) {
            targets.forEach(target -> copies.put(target, true));
          }
        };
    assertEquals(State.WHOLE, holding().state());
  }
}
