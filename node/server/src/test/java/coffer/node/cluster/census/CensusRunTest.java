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
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.search.Patience;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Counts of copies that are placed by hash. */
final class CensusRunTest {

  private final MemoryCluster cluster = new MemoryCluster(1, 5);
  @AutoClose private Counting counting;

  @BeforeEach
  void fill(@TempDir Path folder) {
    counting = new Counting(cluster, folder);
    // Two partitions have several pages, and the others a blob or none.
    var crowd = Stream.generate(() -> counting.idBelow(2)).limit(1300);
    var ids = Stream.concat(crowd, Stream.generate(counting::id).limit(200)).toList();
    counting.store(ids);
  }

  @Test
  void aHealthyClusterIsAskedForNoBlob() throws InterruptedException {
    assertEquals(0, counting.count().incomplete());
    assertEquals(Set.of(), counting.asked);
  }

  @Test
  @Timeout(60)
  void spoiledCountLeavesTheLast() throws InterruptedException {
    var rotten = counting.blobs.getFirst();
    cluster.repair.recordDamage(counting.targets(rotten).getFirst(), rotten);
    try (var taker = counting.taker()) {

      while (taker.latest().isEmpty()) {
        Thread.sleep(10);
      }
      var first = taker.latest();
      assertEquals(1, first.orElseThrow().in(State.DEGRADED));

      counting.timeouts.set(Patience.whileWanted(() -> true).attempts());
      taker.hurry();
      while (counting.timeouts.get() > 0) {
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
    var lost = counting.blobs.getFirst();
    var rotten = counting.blobs.get(1);
    counting.lose(lost);
    cluster.repair.recordDamage(counting.targets(rotten).getFirst(), rotten);
    var census = counting.count();
    assertEquals(List.of(1L, 1L), List.of(census.in(State.LOST), census.in(State.DEGRADED)));
    assertEquals(Set.of(lost, rotten), counting.asked);
  }

  @Test
  void onlyThePartitionThatDiffersIsWalked() throws InterruptedException {
    counting.blobs.stream().filter(id -> Partitions.of(id) == 1).skip(500).forEach(counting::lose);
    assertTrue(counting.count().in(State.LOST) > 100);
    assertEquals(List.of(1), counting.asked.stream().map(Partitions::of).distinct().toList());
  }

  @Test
  void anOrphanDoesNotMakeUpForALoss() throws InterruptedException {
    var lost = counting.blobs.getLast();
    var orphan =
        Stream.generate(counting::id)
            .filter(id -> Partitions.of(id) == Partitions.of(lost))
            .findFirst();
    counting.lose(lost);
    cluster.nodes.forEach(node -> counting.put(node, orphan.orElseThrow()));
    assertEquals(1, counting.count().in(State.LOST));
  }

  @Test
  void theBlobsOfASilentNodeAreCountedFromTheList() throws InterruptedException {
    var down = cluster.nodes.getLast();
    down.silent = true;
    var moved =
        counting.blobs.stream()
            .filter(id -> counting.targets(id).contains(down))
            .findFirst()
            .orElseThrow();
    cluster.nodes.forEach(node -> counting.put(node, moved));
    var census = counting.count();
    assertEquals(down.disk.blobs.size() - 1, census.in(State.DEGRADED));
    assertEquals(1, census.in(State.MISPLACED));
    assertEquals(Set.of(moved), counting.asked);
  }

  @Test
  void nodesThatAreBehindDoNotVouchForWhatTheyHaveNotSeen() throws InterruptedException {
    var unseen =
        Stream.generate(counting::id)
            .filter(id -> !counting.targets(id).contains(cluster.nodes.getFirst()))
            .limit(1);
    counting.add(unseen.toList(), cluster.nodes.subList(0, 1));
    assertEquals(1, counting.count().in(State.LOST));
  }

  @Test
  void aNodeThatKnowsOtherMembersDoesNotVouch() throws InterruptedException {
    var node = cluster.nodes.getLast();
    var known =
        cluster.members().stream()
            .map(one -> one.equals(node.member) ? one.in(Member.State.JOINING) : one)
            .toList();
    cluster.stale.put(node, ClusterMap.hashed(known));
    long share = node.disk.blobs.size();
    node.disk.blobs.clear();
    assertEquals(share, counting.count().in(State.DEGRADED));
  }

  @Test
  void garbageAndDiscardedExtentsAreNotLost() throws InterruptedException {
    var garbage = counting.blobs.removeLast();
    var discarded = counting.blobs.removeLast();
    var changes =
        new RowChanges().delete(Counting.place(garbage)).delete(Counting.place(discarded));
    counting.apply(changes.put(RowKeys.garbageBlob(garbage), RowKeys.u64(1)), cluster.nodes);
    counting.lose(garbage);
    counting.lose(discarded);
    assertEquals(0, counting.count().incomplete());
  }

  @Test
  void rowsWithoutAListAreCountedAllTheSame() throws IOException, InterruptedException {
    counting.lose(counting.blobs.getFirst());
    for (var member : cluster.nodes.reversed().subList(3, 5)) {
      var snapshot = new ByteArrayOutputStream();
      counting.rows(member).writeSnapshot(snapshot);
      counting.rows(member).installSnapshot(new ByteArrayInputStream(snapshot.toByteArray()));
      assertEquals(1, counting.count().in(State.LOST));
      assertTrue(counting.asked.containsAll(member.disk.blobs.keySet()));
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
