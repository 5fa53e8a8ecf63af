package coffer.node.cluster.census;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.census.Holding.State;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Partitions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Counts of copies that are placed by hash. */
final class CountTest extends CountedCluster {

  @BeforeEach
  void fill() {
    // Two partitions have several pages, and the others a blob or none.
    var crowd = Stream.generate(() -> idBelow(2)).limit(1300);
    var ids = Stream.concat(crowd, Stream.generate(this::id).limit(200)).toList();
    add(ids, members);
    ids.forEach(id -> targets(id).forEach(node -> at(node).held.add(id)));
  }

  @Test
  void aHealthyClusterIsAskedForNoBlob() throws InterruptedException {
    assertEquals(0, count().incomplete());
    assertEquals(Set.of(), asked);
  }

  @Test
  @Timeout(60)
  void spoiledCountLeavesTheLast() throws InterruptedException {
    var rotten = blobs.getFirst();
    at(targets(rotten).getFirst()).damaged.add(rotten);
    try (var taker = taker()) {

      while (taker.latest().isEmpty()) {
        Thread.sleep(10);
      }
      var first = taker.latest();
      assertEquals(1, first.orElseThrow().in(State.DEGRADED));

      timeouts.set(Patience.whileWanted(() -> true).attempts());
      taker.hurry();
      while (timeouts.get() > 0) {
        Thread.sleep(10);
      }
      for (int look = 0; look < 50; look++) {
        assertEquals(first, taker.latest());
        Thread.sleep(10);
      }
    }
  }

  @Test
  void singleLossesAndDamageAreFoundWithoutTheirNeighbours() throws InterruptedException {
    var lost = blobs.getFirst();
    var rotten = blobs.get(1);
    lose(lost);
    at(targets(rotten).getFirst()).damaged.add(rotten);
    var census = count();
    assertEquals(List.of(1L, 1L), List.of(census.in(State.LOST), census.in(State.DEGRADED)));
    assertEquals(Set.of(lost, rotten), asked);
  }

  @Test
  void onlyThePartitionThatDiffersIsWalked() throws InterruptedException {
    blobs.stream().filter(id -> Partitions.of(id) == 1).skip(500).forEach(this::lose);
    assertTrue(count().in(State.LOST) > 100);
    assertEquals(List.of(1), asked.stream().map(Partitions::of).distinct().toList());
  }

  @Test
  void anOrphanDoesNotMakeUpForALoss() throws InterruptedException {
    var lost = blobs.getLast();
    var orphan =
        Stream.generate(this::id)
            .filter(id -> Partitions.of(id) == Partitions.of(lost))
            .findFirst();
    lose(lost);
    nodes.values().forEach(node -> node.held.add(orphan.orElseThrow()));
    assertEquals(1, count().in(State.LOST));
  }

  @Test
  void theBlobsOfASilentNodeAreCountedFromTheList() throws InterruptedException {
    var down = members.getLast();
    silent.add(down.nodeId());
    var moved = blobs.stream().filter(id -> targets(id).contains(down)).findFirst().orElseThrow();
    nodes.values().forEach(node -> node.held.add(moved));
    var census = count();
    assertEquals(at(down).held.size() - 1, census.in(State.DEGRADED));
    assertEquals(1, census.in(State.MISPLACED));
    assertEquals(Set.of(moved), asked);
  }

  @Test
  void aNodeOfAnEarlierReleaseIsAskedForEachBlob() throws InterruptedException {
    var node = at(members.getLast());
    older.add(node.self);
    var all = Set.copyOf(node.held);
    node.held.remove(all.iterator().next());
    assertEquals(1, count().in(State.DEGRADED));
    assertEquals(all, asked);
  }

  @Test
  void nodesThatAreBehindDoNotVouchForWhatTheyHaveNotSeen() throws InterruptedException {
    var unseen =
        Stream.generate(this::id).filter(id -> !targets(id).contains(members.getFirst())).limit(1);
    add(unseen.toList(), members.subList(0, 1));
    assertEquals(1, count().in(State.LOST));
  }

  @Test
  void aNodeThatKnowsOtherMembersDoesNotVouch() throws InterruptedException {
    var node = at(members.getLast());
    var known =
        members.stream().map(one -> one == node.self ? one.in(Member.State.JOINING) : one).toList();
    node.ownMap = Optional.of(ClusterMap.hashed(known));
    long share = node.held.size();
    node.held.clear();
    assertEquals(share, count().in(State.DEGRADED));
  }

  @Test
  void garbageAndDiscardedExtentsAreNotLost() throws InterruptedException {
    var garbage = blobs.removeLast();
    var discarded = blobs.removeLast();
    var changes = new RowChanges().delete(place(garbage)).delete(place(discarded));
    apply(changes.put(RowKeys.garbageBlob(garbage), RowKeys.u64(1)), members);
    lose(garbage);
    lose(discarded);
    assertEquals(0, count().incomplete());
  }

  @Test
  void rowsWithoutAListAreCountedAllTheSame() throws IOException, InterruptedException {
    lose(blobs.getFirst());
    for (var member : members.reversed().subList(3, 5)) {
      var snapshot = new ByteArrayOutputStream();
      at(member).rows.writeSnapshot(snapshot);
      at(member).rows.installSnapshot(new ByteArrayInputStream(snapshot.toByteArray()));
      assertEquals(1, count().in(State.LOST));
      assertTrue(asked.containsAll(at(member).held));
    }
  }

  @Test
  void malformedMessagesAreRefused() {
    assertThrows(IllegalArgumentException.class, () -> ShareQuestion.decode(new byte[100]));
    assertThrows(IllegalArgumentException.class, () -> ShareQuestion.decode(new byte[100_000]));
    assertThrows(IllegalArgumentException.class, () -> Agreement.decode(new byte[0]));
    assertThrows(IllegalArgumentException.class, () -> Agreement.decode(new byte[36_870]));
  }
}
