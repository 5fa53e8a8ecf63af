package coffer.node.cluster.census;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
import coffer.node.peer.PeerException;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.partition.MemoryCatalogue;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Five nodes with real rows and made-up pieces. Each count is compared with asking for every blob.
 */
abstract class CountedCluster {
  static final Scope REGION = new Scope.Region();

  @TempDir Path folder;

  final Random random = new Random(49);
  final List<Member> members =
      Stream.of("a", "b", "c", "d", "e")
          .map(id -> new Member(id, "z", "h", 1, id, Member.State.ACTIVE, ""))
          .toList();
  final Map<Member, Node> nodes = new HashMap<>();
  final List<String> blobs = new ArrayList<>();
  final Set<String> silent = new HashSet<>();
  final Set<Member> older = new HashSet<>();

  /** The nodes that never finish comparing their digests. */
  final Set<Member> slow = new HashSet<>();

  final Set<String> asked = new HashSet<>();
  final List<Census> estimates = new ArrayList<>();
  ClusterMap map = ClusterMap.hashed(members);

  /** Number of the blobs that the last count has looked at, of those that cannot be read. */
  int unreadable;

  /** Number of the next questions for pieces that time out; below 0 once they are answered. */
  final AtomicInteger timeouts = new AtomicInteger();

  private final KnownMoves known = new KnownMoves();
  private long index;

  final class Node implements ClusterView {
    final Member self;
    final IndexRows rows;
    final GroupRows group;
    final OwnShare share;
    final NavigableSet<String> held = new TreeSet<>();
    final Set<String> damaged = new HashSet<>();
    Optional<ClusterMap> ownMap = Optional.empty();
    int drivesAbsent;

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
      return map().members();
    }

    @Override
    public ClusterMap map() {
      return ownMap.orElse(map);
    }

    NavigableSet<String> piecesOf(String blobId) {
      return held.subSet(blobId, true, blobId + "~", false);
    }
  }

  private final class Calls implements NodeCopies, Count.Listener {
    @Override
    public CompletionStage<Held> pieces(Member member, List<String> blobIds) {
      if (timeouts.getAndDecrement() > 0) {
        return CompletableFuture.failedStage(new PeerException(PeerException.Kind.UNKNOWN, 0, ""));
      }
      asked.addAll(blobIds);
      var node = at(member);
      var pieces = blobIds.stream().flatMap(id -> node.piecesOf(id).stream()).toList();
      return CompletableFuture.completedStage(
          new Held(pieces, node.damaged, node.drivesAbsent > 0));
    }

    @Override
    public CompletionStage<Agreement> agreement(Member node, ShareQuestion question) {
      if (slow.contains(node)) {
        return new CompletableFuture<>();
      }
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

    @Override
    public boolean isWanted() {
      return true;
    }

    @Override
    public void unreadable(String blobId) {
      unreadable++;
    }

    @Override
    public void estimated(Census census) {
      estimates.add(census);
    }
  }

  @BeforeEach
  void open() {
    members.forEach(member -> nodes.put(member, new Node(member)));
  }

  @AfterEach
  void close() {
    nodes.values().forEach(node -> node.rows.close());
  }

  String id() {
    return idBelow(Partitions.COUNT);
  }

  /** An id in one of the first so many partitions. */
  String idBelow(int partitions) {
    long high = (1L + random.nextInt(4)) << 56 | random.nextLong() >>> 8;
    long low = random.nextLong();
    while (Partitions.of(high, low) >= partitions) {
      low = random.nextLong();
    }
    return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
  }

  Node at(Member member) {
    return Objects.requireNonNull(nodes.get(member));
  }

  List<Member> targets(String blobId) {
    return Placement.targets(REGION, blobId, members);
  }

  static byte[] place(String blobId) {
    return RowKeys.extent(Samples.id(1), blobId, 1);
  }

  void add(List<String> ids, List<Member> replicas) {
    var changes = new RowChanges();
    for (var id : ids) {
      var extent = Samples.extent(1, 3, 5, new Extent.Blob(id, 77));
      changes.put(place(id), ExtentCodec.encode(extent, Optional.empty()));
    }
    apply(changes, replicas);
    blobs.addAll(ids);
  }

  void apply(RowChanges changes, List<Member> replicas) {
    var position = new LogPosition(1, ++index);
    replicas.forEach(node -> at(node).rows.apply(position, changes.encode()));
  }

  void put(List<Slot> slots) {
    slots.forEach(
        slot -> at(map.member(slot.nodeId()).orElseThrow()).held.add(slot.piece().text()));
  }

  void lose(String blobId) {
    nodes.values().forEach(node -> node.piecesOf(blobId).clear());
  }

  /** A taker on the first node, whose duty is to count with all nodes. */
  CensusTaker taker() {
    var taker =
        new CensusTaker(
            at(members.getFirst()).group, new Calls(), _ -> {}, Duration.ZERO, new Workers());
    var basis = Census.Basis.of(map, REGION, _ -> true, _ -> 0);
    taker.assign(Optional.of(new CensusTaker.Duty(map, basis)));
    return taker;
  }

  /** The count of the first node; leaves in {@link #asked} what it has asked for. */
  Census count() throws InterruptedException {
    var basis =
        Census.Basis.of(
            map,
            REGION,
            id -> !silent.contains(id),
            id -> at(map.member(id).orElseThrow()).drivesAbsent);
    var expected = new Tally();
    new Holders(new Calls(), REGION, map, silent)
        .of(blobs)
        .forEach(one -> expected.add(one, 1, new Verdict(map, REGION)));
    asked.clear();
    unreadable = 0;
    var duty = new CensusTaker.Duty(map, basis);
    var census =
        new Count(at(members.getFirst()).group, new Calls(), duty, known, new Calls())
            .take()
            .orElseThrow();
    assertEquals(expected.census(REGION.id(), basis, census.blobs(), false), census);
    return census;
  }
}
