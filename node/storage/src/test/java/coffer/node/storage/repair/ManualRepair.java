package coffer.node.storage.repair;

import static coffer.node.storage.MemoryCluster.REGION;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerPath;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.placement.Placement;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import coffer.node.storage.quarantine.CountingBlobList;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.quarantine.Sweep;
import coffer.node.storage.rebuild.SampleBlob;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The repair and the sweep of each node of a {@link MemoryCluster}, which work only when they are
 * told to tick, and the list of blobs that they go by.
 */
public final class ManualRepair {
  static final Duration GRACE = Duration.ofMinutes(10);
  static final int LENGTH = 100;

  final Set<String> rows = new HashSet<>();
  final Set<String> garbage = new HashSet<>();
  Runnable beforeRowsAreRead = () -> {};
  final CountingBlobList list = new CountingBlobList(this::listed);
  Throttle throttle = Throttle.NONE;

  /** The lengths of the blobs that are not {@link #LENGTH} long. */
  final Map<String, Long> lengths = new HashMap<>();

  /** The lists by which some nodes repair in place of {@link #list}. */
  final Map<Node, BlobList> lists = new HashMap<>();

  private final MemoryCluster cluster;

  /** The nodes that lead all groups. */
  final Set<Node> leaders = new HashSet<>();

  private final Map<Node, Healing> healing = new HashMap<>();
  private final Map<Node, Quarantine> quarantines = new HashMap<>();
  private final Map<Node, Sweep> sweeps = new HashMap<>();

  public ManualRepair(MemoryCluster cluster) {
    this.cluster = cluster;
  }

  /** Lets the node answer the calls of repair. Its repair is created when it is first needed. */
  public void install(Node node) {
    for (var path :
        List.of(
            PeerPath.CONFIRM_PIECES,
            PeerPath.COUNT_DRIVES,
            PeerPath.RECHECK_PIECES,
            PeerPath.NEW_BLOBS,
            PeerPath.MISSED_BLOBS)) {
      node.handlers.put(path, call -> handler(node, path).handle(call));
    }
  }

  private PeerHandler handler(Node node, PeerPath path) {
    return healing(node).responders().stream()
        .filter(responder -> responder.path() == path)
        .findFirst()
        .orElseThrow()
        .handler();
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

  /** Gives a blob a row. */
  public void addRow(String blob, long length) {
    rows.add(blob);
    lengths.put(blob, length);
  }

  Healing healing(Node node) {
    return healing.computeIfAbsent(
        node,
        _ ->
            new Healing(
                new Healing.Parts(
                    node.disk,
                    node.calls,
                    cluster.network,
                    node,
                    lists.getOrDefault(node, list),
                    new LocalCopies(node.disk, Optional.empty(), new Workers()),
                    bytes -> throttle.take(bytes),
                    _ -> leaders.contains(node)),
                HealingSettings.usual(),
                cluster.time.clock(),
                Duration.ofMinutes(1),
                Runnable::run));
  }

  /** Returns what the node knows of damage to its pieces. */
  public LocalCopies copies(Node node) {
    return healing(node).copies();
  }

  /** Records a piece as damaged, as a scrub would. */
  public void recordDamage(Node node, String piece) {
    copies(node).damageList().add(piece, 0);
  }

  Quarantine quarantine(Node node) {
    return quarantines.computeIfAbsent(
        node, _ -> new Quarantine(node.disk, list, Optional.of(node), cluster.time.clock()));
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

  void tick() {
    cluster.nodes.forEach(this::tick);
  }

  void tickAfter(Node node, Duration duration) {
    cluster.pass(duration);
    tick(node);
  }

  /** Puts a new blob on its targets, without a row. */
  String write() {
    var blob = cluster.node(0).disk.newBlobId(OptionalLong.of(LENGTH));
    for (var target : Placement.targets(REGION, blob, cluster.members())) {
      cluster.node(target.nodeId()).disk.blobs.put(blob, List.of(new byte[LENGTH]));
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
    var target = Placement.targets(REGION, blob, cluster.members()).get(number);
    return cluster.node(target.nodeId());
  }

  /** Writes a codable blob with a row, as the layout wants it or as copies. */
  SampleBlob store(int length, boolean asCopies) {
    var blob = new SampleBlob(rows.size(), length);
    var map = cluster.node(0).map();
    for (var slot : asCopies ? map.copies(REGION, blob.id) : map.slots(REGION, blob.id)) {
      blob.put(cluster.node(slot.nodeId()).disk, slot.piece());
    }
    addRow(blob.id, length);
    return blob;
  }

  /** Lets the nodes that are up work for longer than the quiet period. */
  public void settle() {
    for (int round = 0; round < 4; round++) {
      cluster.nodes.stream().filter(node -> !node.down).forEach(this::tick);
      cluster.pass(Duration.ofSeconds(61));
    }
  }

  /** Asserts that the blob has just the pieces of the layout, with the right bytes. */
  void assertInPlace(SampleBlob blob) {
    var slots = cluster.node(0).map().slots(REGION, blob.id);
    assertEquals(Set.copyOf(slots), cluster.held(blob.id));
    slots.forEach(slot -> blob.assertHeld(cluster.node(slot.nodeId()).disk, slot.piece()));
  }
}
