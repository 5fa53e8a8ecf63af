package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.peer.placement.SlotTable;
import coffer.node.peer.tls.NodeName;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.quarantine.CountingBlobList;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.quarantine.Sweep;
import coffer.node.storage.rebuild.SampleBlob;
import coffer.node.storage.replica.MemoryCluster;
import coffer.node.storage.replica.MemoryCluster.Node;
import coffer.worker.Workers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster in memory with a repair on each node, which works only when it is told to tick. */
final class RepairedCluster {
  static final Scope REGION = new Scope.Region();
  static final Duration GRACE = Duration.ofMinutes(10);
  static final int LENGTH = 100;

  final Set<String> rows = new HashSet<>();
  final Set<String> garbage = new HashSet<>();
  Runnable beforeRowsAreRead = () -> {};
  final CountingBlobList list = new CountingBlobList(this::listed);
  final MemoryCluster memory;
  final List<Node> nodes;
  Throttle throttle = Throttle.NONE;

  /** The layout of all nodes that have none in {@link #stale}. */
  Optional<Layout> layout = Optional.empty();

  final Map<Node, Layout> stale = new HashMap<>();
  final Set<String> out = new HashSet<>();

  /** The lengths of the blobs that are not {@link #LENGTH} long. */
  final Map<String, Long> lengths = new HashMap<>();

  /** Gets the node and the path of each call between repairs, after its answer has been made. */
  BiConsumer<Node, String> answered = (node, path) -> {};

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final InstantSource time = () -> now;
  private final Map<Node, Healing> healing = new HashMap<>();
  private final Map<Node, Quarantine> quarantines = new HashMap<>();
  private final Map<Node, Sweep> sweeps = new HashMap<>();

  RepairedCluster(int zones, int nodesEach) {
    memory = new MemoryCluster(zones, nodesEach, time.withZone(ZoneOffset.UTC));
    nodes = memory.nodes;
  }

  private Collection<ListedBlob> listed() {
    beforeRowsAreRead.run();
    return Stream.concat(rows.stream(), garbage.stream())
        .map(
            blob ->
                new ListedBlob(
                    REGION,
                    blob,
                    lengths.getOrDefault(blob, (long) LENGTH),
                    garbage.contains(blob)))
        .toList();
  }

  /** The text with which the nodes that are marked as earlier releases refuse a call of repair. */
  String refusal = "no handler for this path";

  Healing healing(Node node) {
    return healing.computeIfAbsent(
        node,
        _ ->
            new Healing(
                new Healing.Parts(
                    node.disk,
                    node.calls,
                    (FakePeerCalls) this::call,
                    ClusterView.of(node, () -> map(node)),
                    list,
                    new LocalCopies(node.disk, Optional.empty(), new Workers()),
                    bytes -> throttle.take(bytes)),
                HealingSettings.usual(),
                time.withZone(ZoneOffset.UTC),
                Duration.ofMinutes(1),
                Runnable::run));
  }

  ClusterMap map(Node node) {
    var its = Optional.ofNullable(stale.get(node)).or(() -> layout);
    return new ClusterMap(node.all(), out, its.map(one -> Map.of(REGION, one)).orElse(Map.of()));
  }

  private CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
    var node = memory.node(to.nodeId());
    if (node.down || node.earlierRelease) {
      return CompletableFuture.failedFuture(
          node.down
              ? new PeerException(PeerException.Kind.UNREACHED, 0, "down")
              : new PeerException(PeerException.Kind.REFUSED, 503, refusal));
    }
    var name = path.substring(RepairHandler.PATH.length());
    var answer =
        healing(node)
            .handlers()
            .values()
            .iterator()
            .next()
            .handle(new PeerHandler.Call(new NodeName("c", "z", "n"), name, body))
            .thenApply(whole -> ((PeerHandler.Answer.Whole) whole).body());
    answered.accept(node, name);
    return answer;
  }

  Quarantine quarantine(Node node) {
    return quarantines.computeIfAbsent(
        node,
        _ ->
            new Quarantine(
                node.disk, list, Optional.of(ClusterView.of(node, () -> map(node))), time));
  }

  /** Lets the node repair and sweep. */
  private void tick(Node node) {
    healing(node).tick();
    sweeps.computeIfAbsent(node, _ -> Sweep.inCluster(quarantine(node), GRACE, () -> false)).run();
  }

  void restart(Node node) {
    healing(node).close();
    healing.remove(node);
    sweeps.remove(node);
  }

  void pass(Duration duration) {
    now = now.plus(duration);
  }

  void tick() {
    nodes.forEach(this::tick);
  }

  void tickAfter(Node node, Duration duration) {
    pass(duration);
    tick(node);
  }

  /** Puts a new blob on its targets, without a row. */
  String write() {
    var blob = nodes.getFirst().disk.newBlobId(OptionalLong.of(LENGTH), true);
    for (var target : Placement.targets(REGION, blob, nodes.getFirst().all())) {
      memory.node(target.nodeId()).disk.blobs.put(blob, List.of(new byte[LENGTH]));
    }
    return blob;
  }

  /** Writes blobs with rows. */
  List<String> store(int count) {
    var blobs = new ArrayList<String>();
    while (blobs.size() < count) {
      blobs.add(write());
    }
    rows.addAll(blobs);
    return blobs;
  }

  Node holder(String blob, int number) {
    var target = Placement.targets(REGION, blob, nodes.getFirst().all()).get(number);
    return memory.node(target.nodeId());
  }

  /**
   * Sets the next layout, the same in all partitions.
   *
   * @param code empty for none
   * @param shards the position of each shard's node, as a digit; likewise {@code copies}
   */
  Layout layOut(String copies, String code, String shards) {
    var next =
        new Layout(
            layout.map(Layout::version).orElse(0L) + 1,
            table(copies),
            code.isEmpty()
                ? Optional.empty()
                : Optional.of(new Layout.Shards(Code.parse(code), table(shards))));
    layout = Optional.of(next);
    return next;
  }

  private SlotTable table(String digits) {
    return SlotTable.of(
        digits.length(), (_, slot) -> nodes.get(digits.charAt(slot) - '0').member.nodeId());
  }

  /** Writes a codable blob with a row, as the layout wants it or as copies. */
  SampleBlob store(int length, boolean asCopies) {
    var blob = new SampleBlob(rows.size(), length);
    var map = map(nodes.getFirst());
    for (var slot : asCopies ? map.copies(REGION, blob.id) : map.slots(REGION, blob.id)) {
      blob.put(memory.node(slot.nodeId()).disk, slot.piece());
    }
    rows.add(blob.id);
    lengths.put(blob.id, (long) length);
    return blob;
  }

  /** What the nodes hold of a blob. */
  Set<Slot> held(SampleBlob blob) {
    return nodes.stream()
        .flatMap(
            node ->
                node.disk.blobs.keySet().stream()
                    .filter(piece -> piece.startsWith(blob.id))
                    .map(piece -> new Slot(PieceId.parse(piece), node.member.nodeId())))
        .collect(Collectors.toSet());
  }

  /** Lets the nodes that are up work for longer than the quiet period. */
  void settle() {
    for (int round = 0; round < 4; round++) {
      nodes.stream().filter(node -> !node.down).forEach(this::tick);
      pass(Duration.ofSeconds(61));
    }
  }

  /** Asserts that the blob has just the pieces of the layout, with the right bytes. */
  void assertInPlace(SampleBlob blob) {
    var slots = map(nodes.getFirst()).slots(REGION, blob.id);
    assertEquals(Set.copyOf(slots), held(blob));
    slots.forEach(slot -> blob.assertHeld(memory.node(slot.nodeId()).disk, slot.piece()));
  }

  long calls(String kind) {
    return memory.paths.stream().filter(path -> path.startsWith("/chunks/" + kind)).count();
  }
}
