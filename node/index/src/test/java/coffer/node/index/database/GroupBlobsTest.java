package coffer.node.index.database;

import static coffer.node.index.database.ListedRows.BINDING;
import static coffer.node.index.database.ListedRows.edit;
import static coffer.node.index.database.ListedRows.extent;
import static coffer.node.index.database.ListedRows.place;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.GroupBlobLists;
import coffer.node.index.GroupRows;
import coffer.node.index.log.LogPosition;
import coffer.node.index.record.Samples;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.Derivation;
import coffer.node.index.row.HashedSpan;
import coffer.node.index.row.ListEntry;
import coffer.node.index.row.PartitionSummary;
import coffer.node.index.row.PositionCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.StoredShare;
import coffer.node.peer.Member;
import coffer.node.peer.partition.IncompleteListException;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.SlotTable;
import coffer.node.runtime.KilledFolder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** Tests of the list of blobs, which must always agree with a scan of the rows, or not answer. */
final class GroupBlobsTest {
  private static final Scope REGION = new Scope.Region();

  @TempDir Path folder;
  private final Random random = new Random(49);

  private List<String> fill(int blobs) {
    var ids = Stream.generate(() -> ListedRows.id(random)).limit(blobs).toList();
    try (var group = new ListedRows(folder)) {
      group.add(ids);
    }
    return ids;
  }

  private void removeList() throws RocksDBException {
    edit(
        folder,
        rocks -> rocks.deleteRange(Derivation.ofList(), RowKeys.prefixEnd(ListEntry.prefix())));
  }

  @Test
  void theListFollowsTheRowsAndSurvivesRestartAndKill(@TempDir Path killed) throws IOException {
    try (var group = new ListedRows(folder)) {
      group.assertListed();
      assertFalse(group.blobs.anyNamedByRows());
      group.changeMuch(random, 500);
      assertTrue(group.blobs.anyNamedByRows());
      group.assertListed();
      group.rows.persist();
      group.changeMuch(random, 100);
      KilledFolder.copy(folder, killed.resolve("rows"));
    }
    for (var left : List.of(folder, killed.resolve("rows"))) {
      try (var group = new ListedRows(left)) {
        group.assertListed();
        group.changeMuch(random, 100);
        group.audit();
        group.assertListed();
      }
    }
  }

  @Test
  void rowsOfAnOlderReleaseAreListedWhileOthersChangeAndAcrossAKill(@TempDir Path killed)
      throws Exception {
    var ids = fill(1500);
    removeList();
    try (var group = new ListedRows(folder)) {
      for (int step = 0; step < 4; step++) {
        group.changeMuch(random, 10);
        assertTrue(group.blobs.buildNext());
      }
      assertThrows(IncompleteListException.class, group.blobs::digests);
      assertThrows(IncompleteListException.class, () -> group.blobs.find(ids.getLast()));
      assertThrows(IncompleteListException.class, () -> group.blobs.page(0, Optional.empty(), 1));
      var early = ListedRows.garbage(new RowChanges().delete(place(1000)), ids.getFirst());
      group.apply(ListedRows.garbage(early.delete(place(2499)), ids.getLast()));
      group.rows.persist();
      KilledFolder.copy(folder, killed.resolve("rows"));
    }
    try (var group = new ListedRows(killed.resolve("rows"))) {
      assertFalse(group.blobs.complete());
      assertEquals(3, group.build(), "two more steps of extents, and one of garbage");
      group.assertListed();
    }
  }

  @Test
  void aListThatMissedAnEntryIsBuiltAgain() throws RocksDBException {
    fill(10);
    edit(
        folder,
        rocks -> {
          rocks.delete(place(1000));
          rocks.put(place(1), BINDING.bind(place(1), extent(ListedRows.id(random))));
          var later = PositionCodec.encode(new LogPosition(1, 2));
          rocks.put(RowKeys.meta(), BINDING.bind(RowKeys.meta(), later));
        });
    assertBuiltAgain();
  }

  private void assertBuiltAgain() {
    try (var group = new ListedRows(folder)) {
      assertFalse(group.blobs.complete());
      group.build();
      group.assertListed();
    }
  }

  @Test
  void rowsOfAnotherReplicaGetANewList(@TempDir Path other) throws IOException {
    fill(10);
    var snapshot = new ByteArrayOutputStream();
    try (var source = new ListedRows(other)) {
      // The same position, so that the old list would pass for a current one.
      source.add(List.of(ListedRows.id(random)));
      source.rows.writeSnapshot(snapshot);
    }
    try (var group = new ListedRows(folder)) {
      group.rows.installSnapshot(new ByteArrayInputStream(snapshot.toByteArray()));
    }
    assertBuiltAgain();
  }

  @Test
  void aPartitionThatLacksAnEntryGivesNoPage() throws RocksDBException {
    var lost = fill(10).getFirst();
    edit(folder, rocks -> rocks.delete(ListEntry.key(lost)));
    var builds = new AtomicInteger();
    try (var group = new ListedRows(folder)) {
      group.blobs.onDiscard(builds::incrementAndGet);
      assertEquals(Set.of(lost), group.blobs.namedByRows(Set.of(lost, ListedRows.id(random))));
      assertThrows(
          IncompleteListException.class,
          () -> group.blobs.page(Partitions.of(lost), Optional.empty(), 100));
      assertEquals(1, builds.get());
      assertEquals(0, group.rows.health().damages());
    }
    assertBuiltAgain();
  }

  @Test
  void theAuditFindsAnEntryThatWentWithItsDigest() throws RocksDBException {
    var lost = fill(10).getFirst();
    edit(
        folder,
        rocks -> {
          rocks.delete(ListEntry.key(lost));
          rocks.delete(PartitionSummary.key(Partitions.of(lost)));
        });
    try (var group = new ListedRows(folder)) {
      assertEquals(List.of(), group.blobs.page(Partitions.of(lost), Optional.empty(), 100));
      group.audit();
    }
    assertBuiltAgain();
  }

  @Test
  void forgedRowsOfTheListAreNotBelieved() throws RocksDBException {
    var id = fill(10).getFirst();
    var garbage = ListEntry.NONE.withGarbageRow(true).encode();
    edit(folder, rocks -> rocks.put(ListEntry.key(id), garbage));
    try (var group = new ListedRows(folder)) {
      assertThrows(IncompleteListException.class, () -> group.blobs.find(id));
    }
    assertBuiltAgain();

    edit(folder, rocks -> rocks.put(PartitionSummary.key(1), PartitionSummary.EMPTY.encode()));
    assertBuiltAgain();

    edit(folder, rocks -> rocks.put(ListEntry.key(id), garbage));
    try (var group = new ListedRows(folder)) {
      group.apply(ListedRows.garbage(new RowChanges().delete(place(1000)), id));
    }
    assertBuiltAgain();
  }

  @Test
  void anUnreadableExtentLetsNothingBeConfirmed() throws RocksDBException {
    var ids = fill(10);
    edit(folder, rocks -> rocks.put(place(1000), extent(ListedRows.id(random))));
    removeList();
    try (var group = new ListedRows(folder)) {
      group.build();
      assertEquals(1, group.rows.health().damages());
      assertTrue(group.blobs.find(ids.getLast()).isPresent());
      assertThrows(
          CorruptRowException.class, () -> group.blobs.namedByRows(Set.of(ids.getFirst())));
    }
  }

  @Test
  void theAuditRemovesTheBlobOfADiscardedExtent() {
    var id = fill(10).getFirst();
    try (var group = new ListedRows(folder)) {
      group.apply(new RowChanges().delete(place(1000)));
      assertEquals(77, group.blobs.find(id).orElseThrow().storedBytes());
      group.audit();
      group.assertListed();
    }
  }

  @Test
  void inlineObjectsAddNoRowToTheList() {
    try (var group = new ListedRows(folder)) {
      group.apply(new RowChanges().put(place(1), extent(Samples.inline("x"))));
      var next =
          group.rows.read(
              view -> {
                try (var cursor = view.cursorUpTo(RowKeys.end())) {
                  cursor.seek(PartitionSummary.prefix());
                  return cursor.key();
                }
              });
      assertArrayEquals(HashedSpan.key(0), next, "the first row after the list");
    }
  }

  @Test
  void aBlobThatIsNewerThanAllOthersIsListedWithoutARead() throws RocksDBException {
    var ids =
        IntStream.range(1, 100_000)
            .mapToObj(time -> "%02x%012x%018x".formatted(255 - time / 400, time, time))
            .filter(id -> Partitions.of(id) == 7)
            .toList();
    try (var group = new ListedRows(folder)) {
      group.add(ids.subList(0, 1));
    }
    // A read would stumble over this.
    edit(folder, rocks -> rocks.put(ListEntry.key(ids.getLast()), new byte[1]));
    try (var group = new ListedRows(folder)) {
      group.apply(new RowChanges().put(place(1), extent(ids.getLast())));
      group.assertListed();
    }
  }

  private static Share share(int nodes, Member.State first) {
    var members =
        IntStream.range(0, nodes)
            .mapToObj(
                at -> new Member("n" + at, "z" + at % 2, "h", 1, "p", Member.State.ACTIVE, ""))
            .map(member -> member.nodeId().equals("n0") ? member.in(first) : member)
            .toList();
    return new Share(members.getFirst(), members);
  }

  private static void assertShared(ListedRows group, Share share) {
    assertEquals(
        ListedRows.digests(
            group.scanned().keySet().stream().filter(id -> share.contains(REGION, id))),
        group.blobs.digests(StoredShare.of(share, REGION)));
  }

  @Test
  void theDigestsOfAShareFollowTheRowsAndTheMembers() {
    fill(200);
    try (var group = new ListedRows(folder)) {
      for (int nodes : new int[] {5, 5, 6, 5, 3, 5}) {
        assertShared(group, share(nodes, Member.State.ACTIVE));
        group.changeMuch(random, 40);
      }
      assertShared(group, share(5, Member.State.LEAVING));
      assertTrue(StoredShare.of(share(5, Member.State.ACTIVE), new Scope.Zone("z1")).isNothing());
    }
  }

  @Test
  void aChangeOfTheLayoutReadsNoEntry() throws RocksDBException {
    var blobs =
        Stream.of("01", "02", "03", "04")
            .flatMap(
                lane -> Stream.generate(() -> lane + ListedRows.id(random).substring(2)).limit(50))
            .toList();
    try (var group = new ListedRows(folder)) {
      group.add(blobs);
      assertLaidOut(group, blobs, Optional.empty());
    }
    var entries = ListEntry.prefix();
    edit(folder, rocks -> rocks.deleteRange(entries, RowKeys.prefixEnd(entries)));
    try (var group = new ListedRows(folder)) {
      assertLaidOut(group, blobs, Optional.of(new Code(4, 2)));
      assertLaidOut(group, blobs, Optional.of(new Code(5, 4)));
    }
  }

  private static void assertLaidOut(ListedRows group, List<String> blobs, Optional<Code> code) {
    var members = share(4, Member.State.ACTIVE).members();
    SlotTable.Entries turns = (partition, slot) -> "n" + (partition + slot / 2) % 4;
    var shards = code.map(its -> new Layout.Shards(its, SlotTable.of(its.width(), turns)));
    var layouts = Map.of(REGION, new Layout(1, SlotTable.of(3, turns), shards));
    var share = new Share(members.getFirst(), new ClusterMap(members, Set.of(), layouts));
    var list =
        GroupBlobLists.of(List.of(new GroupRows(REGION.id(), group.rows)), CompletableFuture::new);

    assertEquals(
        ListedRows.digests(
            blobs.stream().flatMap(blob -> share.pieces(REGION, blob).stream()).map(PieceId::text)),
        list.digests(share));
  }

  @Test
  void aRestartWithTheSameMembersReadsNoEntry() throws RocksDBException {
    fill(200);
    var share = share(5, Member.State.ACTIVE);
    try (var group = new ListedRows(folder)) {
      assertShared(group, share);
    }
    try (var group = new ListedRows(folder)) {
      group.changeMuch(random, 100);
    }
    var entries = ListEntry.prefix();
    edit(folder, rocks -> rocks.deleteRange(entries, RowKeys.prefixEnd(entries)));
    try (var group = new ListedRows(folder)) {
      assertShared(group, share);
      assertThrows(
          IncompleteListException.class, () -> assertShared(group, share(6, Member.State.ACTIVE)));
    }
  }
}
