package coffer.node.cluster.census;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.GroupBlobLists;
import coffer.node.index.GroupRows;
import coffer.node.index.database.IndexRows;
import coffer.node.index.log.LogPosition;
import coffer.node.index.record.Extent;
import coffer.node.index.record.Samples;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerException;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.partition.MemoryCatalogue;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts in a cluster of five nodes, which must equal those that ask for every blob. */
final class CountTest {
  private static final Scope REGION = new Scope.Region();

  @TempDir Path folder;
  private final Random random = new Random(49);
  private final List<Member> members =
      Stream.of("a", "b", "c", "d", "e")
          .map(id -> new Member(id, "z", "h", 1, id, Member.State.ACTIVE, ""))
          .toList();
  private final Map<Member, Node> nodes = new HashMap<>();
  private final List<String> blobs = new ArrayList<>();
  private final Set<String> silent = new HashSet<>();
  private final Set<Member> older = new HashSet<>();
  private final Set<String> asked = new HashSet<>();
  private long index;

  private final class Node implements Members {
    final Member self;
    final IndexRows rows;
    final GroupRows group;
    final OwnShare share;
    final Set<String> held = new HashSet<>();
    final Set<String> damaged = new HashSet<>();
    List<Member> known = members;

    Node(Member self) {
      this.self = self;
      rows = new IndexRows(folder.resolve(self.nodeId()));
      group = new GroupRows(REGION.id(), rows);
      var list = new GroupBlobLists(List.of(group), CompletableFuture::new);
      share = new OwnShare(List.of(group), list, this);
    }

    @Override
    public Member self() {
      return self;
    }

    @Override
    public List<Member> all() {
      return known;
    }

    NodeCopies.Copy copy(String blobId) {
      if (!held.contains(blobId)) {
        return NodeCopies.Copy.ABSENT;
      }
      return damaged.contains(blobId) ? NodeCopies.Copy.DAMAGED : NodeCopies.Copy.SOUND;
    }
  }

  private final class Calls implements NodeCopies {
    @Override
    public CompletionStage<List<Copy>> copies(Member node, List<String> blobIds) {
      asked.addAll(blobIds);
      return CompletableFuture.completedStage(blobIds.stream().map(at(node)::copy).toList());
    }

    @Override
    public CompletionStage<Agreement> agreement(Member node, ShareQuestion question) {
      if (older.contains(node)) {
        return CompletableFuture.failedStage(
            new PeerException(PeerException.Kind.UNKNOWN, 503, ""));
      }
      var held = at(node).held.stream().map(id -> new HeldBlob(id, 1, 77)).toList();
      return at(node)
          .share
          .answer(
              ShareQuestion.decode(question.encode()),
              () -> new MemoryCatalogue(held),
              at(node).damaged)
          .thenApply(answer -> Agreement.decode(answer.encode()));
    }

    @Override
    public CompletionStage<Boolean> verify(Member node, String blobId, int chunk) {
      throw new AssertionError("a count reads no data");
    }

    @Override
    public CompletionStage<Boolean> doubt(Member node, Scope scope, String blobId) {
      throw new AssertionError("a count changes nothing");
    }
  }

  @BeforeEach
  void fill() {
    members.forEach(member -> nodes.put(member, new Node(member)));
    // Two partitions have several pages, and the others a blob or none.
    var crowd = Stream.generate(this::id).filter(id -> Partitions.of(id) < 2).limit(1300);
    var ids = Stream.concat(crowd, Stream.generate(this::id).limit(200)).toList();
    add(ids, members);
    ids.forEach(id -> targets(id).forEach(node -> at(node).held.add(id)));
  }

  @AfterEach
  void close() {
    nodes.values().forEach(node -> node.rows.close());
  }

  private String id() {
    return HexFormat.of().toHexDigits(random.nextLong())
        + HexFormat.of().toHexDigits(random.nextLong());
  }

  private Node at(Member member) {
    return Objects.requireNonNull(nodes.get(member));
  }

  private List<Member> targets(String blobId) {
    return Placement.targets(REGION, blobId, members);
  }

  private static byte[] place(String blobId) {
    return RowKeys.extent(Samples.id(1), blobId, 1);
  }

  private void add(List<String> ids, List<Member> replicas) {
    var changes = new RowChanges();
    for (var id : ids) {
      var extent = Samples.extent(1, 3, 5, new Extent.Blob(id, 77));
      changes.put(place(id), ExtentCodec.encode(extent, Optional.empty()));
    }
    apply(changes, replicas);
    blobs.addAll(ids);
  }

  private void apply(RowChanges changes, List<Member> replicas) {
    var position = new LogPosition(1, ++index);
    replicas.forEach(node -> at(node).rows.apply(position, changes.encode()));
  }

  /** The count of the first node; leaves in {@link #asked} what it has asked for. */
  private Census count() throws InterruptedException {
    var basis = Census.Basis.of(members, id -> !silent.contains(id));
    var expected = new Tally();
    new Holders(new Calls(), REGION, members, silent).of(blobs).forEach(expected::add);
    asked.clear();
    var duty = new CensusTaker.Duty(members, basis);
    var census =
        new Count(at(members.getFirst()).group, new Calls(), duty, () -> true, id -> {})
            .take()
            .orElseThrow();
    assertEquals(expected.census(REGION.id(), basis), census);
    return census;
  }

  private void lose(String blobId) {
    nodes.values().forEach(node -> node.held.remove(blobId));
  }

  @Test
  void aHealthyClusterIsAskedForNoBlob() throws InterruptedException {
    assertEquals(0, count().incomplete());
    assertEquals(Set.of(), asked);
  }

  @Test
  void singleLossesAndDamageAreFoundWithoutTheirNeighbours() throws InterruptedException {
    var lost = blobs.getFirst();
    var rotten = blobs.get(1);
    lose(lost);
    at(targets(rotten).getFirst()).damaged.add(rotten);
    var census = count();
    assertEquals(List.of(1L, 1L), List.of(census.lost(), census.degraded()));
    assertEquals(Set.of(lost, rotten), asked);
  }

  @Test
  void onlyThePartitionThatDiffersIsWalked() throws InterruptedException {
    blobs.stream().filter(id -> Partitions.of(id) == 1).skip(500).forEach(this::lose);
    assertTrue(count().lost() > 100);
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
    assertEquals(1, count().lost());
  }

  @Test
  void theBlobsOfASilentNodeAreCountedFromTheList() throws InterruptedException {
    var down = members.getLast();
    silent.add(down.nodeId());
    var moved = blobs.stream().filter(id -> targets(id).contains(down)).findFirst().orElseThrow();
    nodes.values().forEach(node -> node.held.add(moved));
    var census = count();
    assertEquals(at(down).held.size() - 1, census.degraded());
    assertEquals(1, census.misplaced());
    assertEquals(Set.of(moved), asked);
  }

  @Test
  void aNodeOfAnEarlierReleaseIsAskedForEachBlob() throws InterruptedException {
    var node = at(members.getLast());
    older.add(node.self);
    var all = Set.copyOf(node.held);
    node.held.remove(all.iterator().next());
    assertEquals(1, count().degraded());
    assertEquals(all, asked);
  }

  @Test
  void nodesThatAreBehindDoNotVouchForWhatTheyHaveNotSeen() throws InterruptedException {
    var unseen =
        Stream.generate(this::id).filter(id -> !targets(id).contains(members.getFirst())).limit(1);
    add(unseen.toList(), members.subList(0, 1));
    assertEquals(1, count().lost());
  }

  @Test
  void aNodeThatKnowsOtherMembersDoesNotVouch() throws InterruptedException {
    var node = at(members.getLast());
    node.known =
        members.stream().map(one -> one == node.self ? one.in(Member.State.JOINING) : one).toList();
    long share = node.held.size();
    node.held.clear();
    assertEquals(share, count().degraded());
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
      assertEquals(1, count().lost());
      assertTrue(asked.containsAll(at(member).held));
    }
  }

  @Test
  void malformedMessagesAreRefused() {
    assertThrows(IllegalArgumentException.class, () -> ShareQuestion.decode(new byte[100]));
    assertThrows(IllegalArgumentException.class, () -> ShareQuestion.decode(new byte[100_000]));
    assertThrows(IllegalArgumentException.class, () -> Agreement.decode(new byte[0]));
    assertThrows(IllegalArgumentException.class, () -> Agreement.decode(new byte[520]));
  }
}
