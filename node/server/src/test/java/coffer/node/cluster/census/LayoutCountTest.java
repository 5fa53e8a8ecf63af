package coffer.node.cluster.census;

import static coffer.node.storage.MemoryCluster.REGION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.census.Holding.State;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.MemoryCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts of copies and shards under a layout with the code 2+2. */
final class LayoutCountTest {
  private static final int PARTITIONS = 5;

  private final MemoryCluster cluster = new MemoryCluster(1, 5);
  @AutoClose private Counting counting;

  @BeforeEach
  void fill(@TempDir Path folder) {
    counting = new Counting(cluster, folder);
    layOut(5);
    write(600, PARTITIONS);
  }

  /** Partition p has its slots on the nodes from p on, of the first so many. */
  private void layOut(int nodes) {
    cluster.layOut(
        new Code(2, 2), (partition, slot) -> cluster.node((partition + slot) % nodes).id());
  }

  private void write(int count, int partitions) {
    var ids = Stream.generate(() -> counting.idBelow(partitions)).limit(count).toList();
    counting.store(ids);
  }

  private List<String> codable() {
    return counting.blobs.stream().filter(PieceId::isCodable).toList();
  }

  private void keepAsCopies() {
    codable().forEach(counting::lose);
    codable().forEach(id -> counting.put(cluster.map().copies(REGION, id)));
  }

  private void convert(String blobId) {
    counting.lose(blobId);
    counting.put(cluster.map().slots(REGION, blobId));
  }

  @Test
  void aNodeThatIsAwayIsCountedFromDigestsAlone() throws InterruptedException {
    assertEquals(0, counting.count().incomplete());
    cluster.node(4).silent = true;
    var census = counting.count();
    assertEquals(
        Map.of(cluster.node(4).id(), (long) cluster.nodes.getLast().disk.blobs.size()),
        census.lacking());
    assertEquals(census.onSilentNodes(), census.in(State.DEGRADED));
    assertEquals(Set.of(), counting.asked);

    cluster.nodes.subList(2, 4).forEach(node -> node.silent = true);
    census = counting.count();
    assertTrue(census.in(State.UNAVAILABLE) > 0 && census.in(State.AT_RISK) > 0);
    assertEquals(0, counting.unreadable, "no blob was looked at");
  }

  @Test
  void damageBesideAnAbsentNodeIsNotHiddenByTheBulk() throws InterruptedException {
    cluster.node(3).silent = true;
    var blob = codable().stream().filter(id -> Partitions.of(id) == 0).findFirst().orElseThrow();
    cluster
        .node(0)
        .disk
        .piecesOf(blob)
        .keySet()
        .forEach(piece -> cluster.repair.recordDamage(cluster.node(0), piece));
    assertEquals(1, counting.count().in(State.AT_RISK));
    cluster.nodes.get(1).disk.piecesOf(blob).clear();
    assertEquals(1, counting.count().in(State.UNAVAILABLE));
    assertEquals(Set.of(blob), counting.asked);
  }

  @Test
  void aConversionIsAskedOnlyWhereItHasChangedSomething() throws InterruptedException {
    keepAsCopies();
    long waiting = codable().size();
    assertEquals(Map.of(State.MOVING, waiting), counting.count().states());
    write(50, PARTITIONS);
    assertEquals(Map.of(State.MOVING, waiting), counting.count().states());
    assertEquals(Set.of(), counting.asked);

    var first = codable().getFirst();
    convert(first);
    assertEquals(Map.of(State.MOVING, waiting - 1), counting.count().states());
    assertEquals(
        List.of(Partitions.of(first)),
        counting.asked.stream().map(Partitions::of).distinct().toList());
    counting.count();
    assertEquals(Set.of(), counting.asked);

    counting.lose(codable().get(1));
    assertEquals(Map.of(State.MOVING, waiting - 2, State.LOST, 1L), counting.count().states());
  }

  @Test
  void aBlobThatIsDeletedBeforeItsConversionNoLongerMoves() throws InterruptedException {
    var blob = Specimens.codable(PARTITIONS);
    counting.add(List.of(blob), cluster.nodes);
    counting.put(cluster.map().copies(REGION, blob));
    assertEquals(Map.of(State.MOVING, 1L), counting.count().states());

    counting.blobs.remove(blob);
    counting.apply(
        new RowChanges()
            .delete(Counting.place(blob))
            .put(RowKeys.garbageBlob(blob), RowKeys.u64(1)),
        cluster.nodes);
    assertEquals(0, counting.count().incomplete());
  }

  @Test
  void aNodeWithAnotherLayoutDoesNotVouch() throws InterruptedException {
    cluster.nodes.subList(1, 5).forEach(node -> cluster.stale.put(node, cluster.map()));
    layOut(4);
    var census = counting.count();
    assertTrue(census.incomplete() > 0);
    assertEquals(census.incomplete(), census.in(State.MOVING));
  }

  @Test
  void aNodeThatIsOutAndRebuiltLeavesNothingToCount() throws InterruptedException {
    layOut(4);
    cluster.out.add(cluster.node(4).id());
    cluster.node(4).silent = true;
    assertTrue(counting.count().in(State.DEGRADED) > 0);
    counting.blobs.forEach(this::convert);
    assertEquals(0, counting.count().incomplete());
  }

  @Test
  void aLongCountGivesEstimatesThatInventNoLoss() throws InterruptedException {
    write(CensusRun.SAMPLE_BLOBS + 2000, Partitions.COUNT / 16);
    var node = cluster.nodes.get(1);
    node.disk.drivesAbsent = 1;
    node.disk.blobs.keySet().removeIf(piece -> counting.random.nextBoolean());
    counting.lose(counting.blobs.getFirst());
    var census = counting.count();
    var estimate = counting.estimates.getFirst();
    assertTrue(estimate.estimated());
    assertEquals(1, (double) estimate.in(State.DEGRADED) / (double) census.in(State.DEGRADED), 0.1);
    assertEquals(
        List.of(1L, 1L), List.of(estimate.in(State.UNAVAILABLE), census.in(State.UNAVAILABLE)));
  }
}
