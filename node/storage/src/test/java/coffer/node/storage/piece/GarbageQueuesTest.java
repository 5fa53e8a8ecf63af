package coffer.node.storage.piece;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerHandler.Call;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responders;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.SlotTable;
import coffer.node.storage.BlobId;
import coffer.node.storage.DueGarbage;
import coffer.node.storage.MemoryLocalBlobs;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests of which nodes hear of garbage, and when. */
final class GarbageQueuesTest implements FakePeerCalls, ClusterView {
  private static final Scope REGION = new Scope.Region();
  private static final Duration AGE = Duration.ofMinutes(4);
  private static final int NODES = 30;

  private final List<Node> nodes = IntStream.range(0, NODES).mapToObj(Node::new).toList();
  private final Layout layout =
      new Layout(
          1,
          SlotTable.of(3, (partition, slot) -> "n" + (partition + slot) % NODES),
          Optional.empty());
  private ClusterMap map = new ClusterMap(all(), Set.of(), Map.of(REGION, layout));
  private long now;
  private volatile boolean due = true;
  private final GarbageQueues queues =
      new GarbageQueues(nodes.getFirst().disk, ChunkCalls.over(this), this, () -> now);

  private static final class Node {
    final Member member;
    final MemoryLocalBlobs disk = new MemoryLocalBlobs(Clock.systemUTC());
    final AtomicInteger idsHeard = new AtomicInteger();
    final AtomicInteger questions = new AtomicInteger();
    final ChunkHandler handler = ChunkHandler.over(disk, (_, _) -> {});
    volatile CompletableFuture<Void> awake = CompletableFuture.completedFuture(null);
    volatile boolean refusesTheQuestion;

    Node(int number) {
      member = new Member("n" + number, "z", "127.0.0.1", number + 1, "", Member.State.ACTIVE, "");
    }

    void hold(String blobId) {
      disk.blobs.put(blobId, List.of(new byte[1]));
    }
  }

  @Override
  public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
    var node = node(to.nodeId());
    node.idsHeard.addAndGet(body.length / BlobId.BYTES);
    if (path.endsWith(ChunkPaths.VACANT)) {
      node.questions.incrementAndGet();
      if (node.refusesTheQuestion) {
        return CompletableFuture.failedStage(PeerException.of(PeerRefusal.MALFORMED, "unknown"));
      }
      // Unlike the handler, this gives the right answer however busy the machine is.
      return new VacantPartitions(node.disk, Duration.ofMinutes(1))
          .find()
          .thenApply(BitSet::toByteArray);
    }
    var call = new Call(Responders.SOME_NODE, path.substring("/chunks/".length()), body);
    return node.awake
        .thenCompose(_ -> node.handler.handle(call))
        .thenApply(answer -> ((Answer.Whole) answer).body());
  }

  @Override
  public ClusterMap map() {
    return map;
  }

  @Override
  public Member self() {
    return nodes.getFirst().member;
  }

  @Override
  public boolean describe(Member self) {
    return false;
  }

  @Override
  public List<Member> all() {
    return nodes.stream().map(node -> node.member).toList();
  }

  private Node node(String id) {
    return nodes.get(Integer.parseInt(id.substring(1)));
  }

  private Stream<String> newIds() {
    return Stream.generate(() -> nodes.getFirst().disk.newBlobId(OptionalLong.of(1)));
  }

  private List<String> stored(int count) {
    var blobIds = newIds().limit(count).toList();
    blobIds.forEach(id -> map.slots(REGION, id).forEach(slot -> node(slot.nodeId()).hold(id)));
    return blobIds;
  }

  /** A blob whose slots are on the nodes 1, 2 and 3. */
  private String blobOfFirstNodes() {
    return newIds().filter(id -> Partitions.of(id) % NODES == 1).findFirst().orElseThrow();
  }

  private CompletableFuture<Boolean> collect(List<String> blobIds) {
    return queues.add(new DueGarbage(REGION, blobIds, AGE, () -> due)).toCompletableFuture();
  }

  private List<String> holders() {
    return nodes.stream()
        .filter(node -> !node.disk.blobs.isEmpty())
        .map(node -> node.member.nodeId())
        .toList();
  }

  @Test
  void nodesHearOnlyOfTheirOwnBlobs() {
    var blobIds = stored(500);
    var others = nodes.subList(1, NODES);
    var held = others.stream().map(node -> node.disk.blobs.size()).toList();
    assertTrue(collect(blobIds).join());
    assertEquals(List.of(), holders());
    assertEquals(held, others.stream().map(node -> node.idsHeard.get()).toList());
  }

  @Test
  void piecesOutsideTheirSlotsAreDeleted() {
    map = ClusterMap.hashed(all());
    var blobIds = new ArrayList<>(stored(100));
    map = new ClusterMap(all(), Set.of(), Map.of(REGION, layout));
    blobIds.add(blobOfFirstNodes());
    node("n20").hold(blobIds.getLast());
    assertTrue(collect(blobIds).join());
    assertEquals(List.of(), holders());
  }

  @Test
  void slotIsToldAlthoughItWasEmptyWhenAsked() {
    collect(stored(100)).join();
    var late = blobOfFirstNodes();
    node("n2").hold(late);
    collect(List.of(late, newIds().findFirst().orElseThrow())).join();
    assertEquals(List.of(), holders());
  }

  @Test
  void answerCountsOnlyForGarbageThatIsMuchOlder() {
    var standIn = node("n20");
    collect(List.of(blobOfFirstNodes())).join();
    now += AGE.dividedBy(2).toNanos() - 1;
    collect(List.of(blobOfFirstNodes())).join();
    assertEquals(1, standIn.questions.get());
    var newer = blobOfFirstNodes();
    standIn.hold(newer);
    now += 1;
    collect(List.of(newer)).join();
    assertEquals(List.of(), holders());
  }

  @Test
  void nodeThatDoesNotTellItsPartitionsHearsOfEverything() {
    node("n10").refusesTheQuestion = true;
    collect(List.of(blobOfFirstNodes())).join();
    assertEquals(1, node("n10").idsHeard.get());
    assertEquals(0, node("n11").idsHeard.get());
  }

  @Test
  void slowNodeDelaysNoOtherAndGetsNothingThatIsNoLongerDue() {
    map = new ClusterMap(all().subList(0, 3), Set.of(), Map.of());
    var slow = node("n1");
    slow.awake = new CompletableFuture<>();
    var first = collect(stored(10));
    var laterBlobs = stored(10);
    var later = collect(laterBlobs);
    assertEquals(List.of("n1"), holders());
    assertEquals(10, slow.idsHeard.get());
    assertFalse(first.isDone());
    due = false;
    slow.awake.complete(null);
    assertTrue(first.join());
    assertFalse(later.join());
    assertEquals(Set.copyOf(laterBlobs), slow.disk.blobs.keySet());
  }

  @Test
  void nodeThatTimesOutIsNotWaitedForAgain() {
    map = new ClusterMap(all().subList(0, 3), Set.of(), Map.of());
    var dead = node("n1");
    dead.awake = new CompletableFuture<>();
    var batches = List.of(collect(stored(10)), collect(stored(10)), collect(stored(10)));
    dead.awake.completeExceptionally(new PeerException.Unanswered("silent"));
    assertTrue(batches.stream().allMatch(CompletableFuture::join));
    assertEquals(10, dead.idsHeard.get());
  }
}
