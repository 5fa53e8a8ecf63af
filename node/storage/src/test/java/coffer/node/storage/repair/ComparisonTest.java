package coffer.node.storage.repair;

import static coffer.node.storage.MemoryCluster.REGION;
import static coffer.node.storage.repair.ManualRepair.GRACE;
import static coffer.node.storage.repair.ManualRepair.LENGTH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.BlobStore;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import coffer.node.storage.quarantine.Quarantine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the repair reads, asks and reports when there are many blobs. */
final class ComparisonTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final int MANY = RepairPass.DEFERRED_MAX + 2_000;

  private final MemoryCluster cluster = new MemoryCluster(3, 1);
  private final Node node = cluster.nodes.getFirst();

  @Test
  void healthyNodeReadsNoEntryAndAsksNobody() {
    cluster.repair.store(MANY);
    healing().tick();
    cluster.repair.tickAfter(node, Duration.ofHours(2));
    assertTrue(healing().progress().lastFullComparison().isPresent());
    assertEquals(0, cluster.repair.list.entriesRead);
    assertEquals(List.of(), cluster.network.paths);
  }

  @Test
  void blobsOfDifferentPartitionsAreFoundByOneLookupEach() {
    var byPartition =
        cluster.repair.store(MANY).stream()
            .collect(Collectors.toMap(Partitions::of, blob -> blob, (one, other) -> one));
    byPartition.values().stream().limit(100).forEach(node.disk.blobs::remove);
    healing().compareAndRepair();
    assertEquals(MANY, node.disk.blobs.size());
    assertEquals(100, cluster.repair.list.entriesRead);
    assertEquals(2, cluster.network.calls("pieces"));
  }

  @Test
  void refillGoesOnAfterARestartAndCountsWhatIsLeft() {
    cluster.repair.store(MANY);
    node.disk.blobs.clear();
    var seen = new ArrayList<Healing.Backlog>();
    cluster.repair.throttle =
        bytes -> {
          if (node.disk.blobs.size() == 1_000) {
            seen.add(healing().backlog());
            throw new InterruptedException();
          }
        };
    healing().compareAndRepair();
    assertTrue(Thread.interrupted());
    long left = MANY - 1_000;
    assertEquals(new Healing.Backlog(1_000, 1_000 * LENGTH, left, left * LENGTH), seen.getFirst());

    cluster.repair.restart(node);
    cluster.repair.throttle = Throttle.NONE;
    healing().compareAndRepair();
    assertEquals(new Healing.Backlog(left, left * LENGTH, 0, 0), healing().backlog());
    assertEquals(MANY, cluster.network.calls("read"), "nothing is copied twice");
    assertEquals(cluster.repair.rows, node.disk.blobs.keySet());
  }

  @Test
  void blobsWithOneCopyGoFirst() {
    var scarce = Set.copyOf(cluster.repair.store(MANY).subList(0, 50));
    node.disk.blobs.clear();
    scarce.forEach(cluster.nodes.getLast().disk.blobs::remove);
    healing().compareAndRepair();
    var reads = cluster.network.paths.stream().filter(path -> path.startsWith("read"));
    assertEquals(
        scarce, reads.limit(50).map(path -> path.split("/", -1)[1]).collect(Collectors.toSet()));
    assertTrue(cluster.network.calls("pieces") < MANY / 100);
  }

  @Test
  void blobsOfUnknownLengthArePacedByWhatTheyHave() {
    var paid = new ArrayList<Long>();
    cluster.repair.throttle = paid::add;
    Stream.generate(cluster.repair::write)
        .limit(3)
        .forEach(blob -> healing().suspect(blob, cluster.nodes.getLast().member.nodeId()));
    assertEquals(List.of(100L, 100L, 100L), paid);
  }

  @Test
  void chunksArriveInOrderFromWhoeverHasThem() {
    var blob = cluster.repair.store(1).getFirst();
    var chunks = new ArrayList<byte[]>();
    for (byte number = 0; number < 6; number++) {
      chunks.add(new byte[number < 5 ? BlobStore.CHUNK_BYTES : 7]);
      chunks.getLast()[0] = number;
    }
    cluster.repair.addRow(blob, 5L * BlobStore.CHUNK_BYTES + 7);
    cluster.nodes.forEach(any -> any.disk.blobs.put(blob, chunks));
    node.disk.blobs.clear();
    cluster.nodes.get(1).disk.damaged.add(blob);
    healing().compareAndRepair();
    var copy = node.disk.blobs.getOrDefault(blob, List.of());
    assertEquals(List.of(0, 1, 2, 3, 4, 5), copy.stream().map(chunk -> (int) chunk[0]).toList());
    assertEquals(5L * BlobStore.CHUNK_BYTES + 7, healing().progress().bytes());
  }

  @Test
  void garbageAndQuarantinedBlobsAreNotReadAgainAndHideNothing() {
    var blobs = cluster.repair.store(MANY);
    blobs.subList(0, 2_000).forEach(cluster.repair.rows::remove);
    cluster.repair.garbage.addAll(blobs.subList(0, 1_000));
    cluster.repair.garbage.forEach(node.disk.blobs::remove);
    cluster.repair.tickAfter(node, Duration.ZERO);
    cluster.repair.list.entriesRead = 0;
    cluster.repair.tickAfter(node, MINUTE);
    assertTrue(cluster.repair.list.entriesRead < 2_000, "at most a lookup each");
    assertEquals(List.of(), cluster.network.paths);

    blobs.subList(2_000, MANY).forEach(node.disk.blobs::remove);
    cluster.repair.tickAfter(node, MINUTE);
    cluster.repair.tickAfter(node, Duration.ofSeconds(15));
    assertTrue(node.disk.blobs.keySet().containsAll(cluster.repair.rows));
  }

  @Test
  void writesInFlightAreNeitherFetchedNorCountedNorMergedFor() {
    cluster.repair.store(MANY);
    healing().tick();
    cluster.pass(MINUTE);
    var arriving = cluster.repair.store(500);
    arriving.forEach(node.disk.blobs::remove);
    arriving.forEach(blob -> healing().applied(REGION, blob));
    healing().tick();
    assertTrue(cluster.repair.list.entriesRead <= 500);
    assertEquals(0, healing().progress().missing());
    assertEquals(List.of(), cluster.network.paths);
  }

  @Test
  void incompleteCopiesAreFetchedEvenInPairs() {
    var pair =
        cluster.repair.store(1_000).stream()
            .collect(Collectors.groupingBy(Partitions::of))
            .values()
            .stream()
            .filter(blobs -> blobs.size() == 2)
            .findFirst()
            .orElseThrow();
    pair.forEach(blob -> node.disk.blobs.put(blob, List.of()));
    healing().tick();
    assertEquals(2, healing().progress().healed());
  }

  @Test
  void listThatIsBeingBuiltRepairsWritesAndPromisesNothing() {
    cluster.repair.list.complete = false;
    var orphan = cluster.repair.write();
    var missed = cluster.repair.store(1).getFirst();
    node.disk.blobs.remove(missed);
    node.disk.full = true;
    healing().applied(REGION, missed);
    cluster.repair.tickAfter(node, MINUTE);
    node.disk.full = false;
    for (int day = 0; day < 4; day++) {
      cluster.repair.tickAfter(node, Quarantine.USUAL_PERIOD);
    }
    assertEquals(Set.of(orphan, missed), node.disk.blobs.keySet());
    assertEquals(Optional.empty(), healing().progress().lastFullComparison());
    assertNotEquals(0, healing().unmoved().toCompletableFuture().join());

    cluster.repair.list.complete = true;
    healing().tick();
    assertTrue(healing().progress().lastFullComparison().isPresent());
  }

  @Test
  void emptyIndexPausesTheSweep() {
    cluster.repair.store(MANY);
    cluster.repair.rows.clear();
    for (int look = 0; look < 3; look++) {
      cluster.repair.tickAfter(node, GRACE.plus(MINUTE));
    }
    cluster.repair.tickAfter(node, Quarantine.USUAL_PERIOD.multipliedBy(2));
    assertEquals(new Quarantine.State(MANY, true), cluster.repair.quarantine(node).state());
    assertEquals(MANY, node.disk.blobs.size());
  }

  @Test
  void blobsOfOtherNodesFillNoQueue() {
    healing().tick();
    var elsewhere = new Scope.Zone("zone2");
    for (int number = 0; number <= AppliedBlobs.MAX; number++) {
      healing().applied(elsewhere, "01%030x".formatted(number));
    }
    assertTrue(healing().progress().lastFullComparison().isPresent());
    for (int number = 0; number <= AppliedBlobs.MAX; number++) {
      healing().applied(REGION, "01%030x".formatted(number));
    }
    assertEquals(Optional.empty(), healing().progress().lastFullComparison());
  }

  @Test
  void leavingNodeCountsByPagesAndLooksAtAllBeforeItSaysNone() {
    var four = new MemoryCluster(1, 4);
    var leaving = four.nodes.getFirst();
    four.repair.store(2 * Departure.COUNTED_MAX + 4_000);
    leaving.state(Member.State.LEAVING);
    var healing = four.repair.healing(leaving);
    assertEquals(leaving.disk.blobs.size(), healing.unmoved().toCompletableFuture().join());
    assertTrue(
        four.repair.list.entriesRead < four.repair.rows.size(), "the rest is counted by digests");

    var blobs = new ArrayList<>(leaving.disk.blobs.keySet());
    blobs.sort(Comparator.comparing(Partitions::of));
    var other = four.nodes.getLast();
    four.nodes.forEach(any -> any.disk.blobs.putAll(leaving.disk.blobs));
    var last = other.disk.blobs.remove(blobs.getLast());
    assertEquals(1, healing.unmoved().toCompletableFuture().join());
    other.disk.blobs.put(blobs.getLast(), last);
    other.disk.blobs.remove(blobs.getFirst());
    assertEquals(1, healing.unmoved().toCompletableFuture().join());
  }

  private Healing healing() {
    return cluster.repair.healing(node);
  }
}
