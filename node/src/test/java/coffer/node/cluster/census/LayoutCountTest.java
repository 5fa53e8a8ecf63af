package coffer.node.cluster.census;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.census.Holding.State;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.SlotTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counts of copies and shards under a layout with the code 2+2. */
final class LayoutCountTest extends CountedCluster {
  private static final int PARTITIONS = 5;

  @BeforeEach
  void fill() {
    map = layout(1, 5);
    write(600, PARTITIONS);
  }

  /** Partition p has its slots on the nodes from p on, of the first so many. */
  private ClusterMap layout(long version, int nodes) {
    SlotTable.Entries entries =
        (partition, slot) -> members.get((partition + slot) % nodes).nodeId();
    var shards = new Layout.Shards(new Code(2, 2), SlotTable.of(4, entries));
    var layout = new Layout(version, SlotTable.of(3, entries), Optional.of(shards));
    return new ClusterMap(members, Set.of(), Map.of(REGION, layout));
  }

  private void write(int count, int partitions) {
    var ids = Stream.generate(() -> idBelow(partitions)).limit(count).toList();
    add(ids, members);
    ids.forEach(id -> put(map.slots(REGION, id)));
  }

  private List<String> codable() {
    return blobs.stream().filter(PieceId::isCodable).toList();
  }

  private void keepAsCopies() {
    codable().forEach(this::lose);
    codable().forEach(id -> put(map.copies(REGION, id)));
  }

  private void convert(String blobId) {
    lose(blobId);
    put(map.slots(REGION, blobId));
  }

  @Test
  void aNodeThatIsAwayIsCountedFromDigestsAlone() throws InterruptedException {
    assertEquals(0, count().incomplete());
    silent.add("e");
    var census = count();
    assertEquals(Map.of("e", (long) at(members.getLast()).held.size()), census.lacking());
    assertEquals(census.onSilentNodes(), census.in(State.DEGRADED));
    assertEquals(Set.of(), asked);

    silent.addAll(List.of("c", "d"));
    census = count();
    assertTrue(census.in(State.UNAVAILABLE) > 0 && census.in(State.AT_RISK) > 0);
    assertEquals(0, unreadable, "no blob was looked at");
  }

  @Test
  void damageBesideAnAbsentNodeIsNotHiddenByTheBulk() throws InterruptedException {
    silent.add("d");
    var blob = codable().stream().filter(id -> Partitions.of(id) == 0).findFirst().orElseThrow();
    at(members.get(0)).damaged.addAll(at(members.get(0)).piecesOf(blob));
    assertEquals(1, count().in(State.AT_RISK));
    at(members.get(1)).piecesOf(blob).clear();
    assertEquals(1, count().in(State.UNAVAILABLE));
    assertEquals(Set.of(blob), asked);
  }

  @Test
  void aConversionIsAskedOnlyWhereItHasChangedSomething() throws InterruptedException {
    keepAsCopies();
    long waiting = codable().size();
    assertEquals(Map.of(State.MOVING, waiting), count().states());
    write(50, PARTITIONS);
    assertEquals(Map.of(State.MOVING, waiting), count().states());
    assertEquals(Set.of(), asked);

    var first = codable().getFirst();
    convert(first);
    assertEquals(Map.of(State.MOVING, waiting - 1), count().states());
    assertEquals(
        List.of(Partitions.of(first)), asked.stream().map(Partitions::of).distinct().toList());
    count();
    assertEquals(Set.of(), asked);

    lose(codable().get(1));
    assertEquals(Map.of(State.MOVING, waiting - 2, State.LOST, 1L), count().states());
  }

  @Test
  void aBlobThatIsDeletedBeforeItsConversionNoLongerMoves() throws InterruptedException {
    var blob = Specimens.codable(PARTITIONS);
    add(List.of(blob), members);
    put(map.copies(REGION, blob));
    assertEquals(Map.of(State.MOVING, 1L), count().states());

    blobs.remove(blob);
    apply(
        new RowChanges().delete(place(blob)).put(RowKeys.garbageBlob(blob), RowKeys.u64(1)),
        members);
    assertEquals(0, count().incomplete());
  }

  @Test
  void aNodeWithAnotherLayoutDoesNotVouch() throws InterruptedException {
    nodes.values().forEach(node -> node.ownMap = Optional.of(map));
    map = layout(2, 4);
    at(members.getFirst()).ownMap = Optional.empty();
    var census = count();
    assertTrue(census.incomplete() > 0);
    assertEquals(census.incomplete(), census.in(State.MOVING));
  }

  @Test
  void aNodeThatIsOutAndRebuiltLeavesNothingToCount() throws InterruptedException {
    map = new ClusterMap(members, Set.of("e"), layout(2, 4).layouts());
    silent.add("e");
    assertTrue(count().in(State.DEGRADED) > 0);
    blobs.forEach(this::convert);
    assertEquals(0, count().incomplete());
  }

  @Test
  void aLongCountGivesEstimatesThatInventNoLoss() throws InterruptedException {
    write(Count.SAMPLE_BLOBS + 2000, Partitions.COUNT / 16);
    var node = at(members.get(1));
    node.drivesAbsent = 1;
    node.held.removeIf(piece -> random.nextBoolean());
    lose(blobs.getFirst());
    var census = count();
    var estimate = estimates.getFirst();
    assertTrue(estimate.estimated());
    assertEquals(1, (double) estimate.in(State.DEGRADED) / (double) census.in(State.DEGRADED), 0.1);
    assertEquals(
        List.of(1L, 1L), List.of(estimate.in(State.UNAVAILABLE), census.in(State.UNAVAILABLE)));
  }
}
