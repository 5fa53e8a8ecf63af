package coffer.node.storage.repair;

import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.quarantine.CountingBlobList;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.replica.MemoryCluster;
import coffer.node.storage.replica.MemoryCluster.Node;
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

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final InstantSource time = () -> now;
  private final Map<Node, Healing> healing = new HashMap<>();
  private final Map<Node, Quarantine> quarantines = new HashMap<>();

  RepairedCluster(int zones, int nodesEach) {
    memory = new MemoryCluster(zones, nodesEach, time.withZone(ZoneOffset.UTC));
    nodes = memory.nodes;
  }

  private Collection<ListedBlob> listed() {
    beforeRowsAreRead.run();
    return Stream.concat(rows.stream(), garbage.stream())
        .map(blob -> new ListedBlob(REGION, blob, LENGTH, garbage.contains(blob)))
        .toList();
  }

  Healing healing(Node node) {
    return healing.computeIfAbsent(
        node,
        _ ->
            new Healing(
                new Healing.Parts(
                    node.disk,
                    node.calls,
                    node,
                    list,
                    quarantine(node),
                    new LocalCopies(node.disk, Optional.empty()),
                    bytes -> throttle.take(bytes)),
                HealingSettings.usual(GRACE),
                time.withZone(ZoneOffset.UTC),
                Duration.ofMinutes(1),
                Runnable::run));
  }

  Quarantine quarantine(Node node) {
    return quarantines.computeIfAbsent(node, _ -> new Quarantine(node.disk, list, time));
  }

  void restart(Node node) {
    healing(node).close();
    healing.remove(node);
  }

  void pass(Duration duration) {
    now = now.plus(duration);
  }

  void tick() {
    nodes.forEach(node -> healing(node).tick());
  }

  void tickAfter(Node node, Duration duration) {
    pass(duration);
    healing(node).tick();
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

  long calls(String kind) {
    return memory.paths.stream().filter(path -> path.startsWith("/chunks/" + kind)).count();
  }
}
