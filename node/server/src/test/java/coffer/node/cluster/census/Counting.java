package coffer.node.cluster.census;

import static coffer.node.storage.MemoryCluster.REGION;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.bucket.BucketActor.Held;
import coffer.node.index.GroupBlobList;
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
import coffer.node.peer.partition.remote.ListHandler;
import coffer.node.peer.partition.remote.Purpose;
import coffer.node.peer.partition.remote.RemoteBlobList;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Duration;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * The census of a {@link MemoryCluster}, whose nodes get real rows for it. The first node counts,
 * and each count is compared with asking for every blob.
 */
public final class Counting implements AutoCloseable {
  private static final int LENGTH = 77;

  final Random random = new Random(49);
  final List<String> blobs = new ArrayList<>();

  /** The nodes that never finish comparing their digests. */
  final Set<Member> slow = new HashSet<>();

  /** The blobs that the last count has asked for. */
  final Set<String> asked = new HashSet<>();

  final List<BlobCensus> estimates = new ArrayList<>();

  /** Number of the blobs that the last count has looked at, of those that cannot be read. */
  int unreadable;

  /** Number of the next questions for pieces that time out; below 0 once they are answered. */
  final AtomicInteger timeouts = new AtomicInteger();

  private final KnownMoves known = new KnownMoves();
  private long index;

  private final MemoryCluster cluster;
  private final Map<Node, IndexRows> rows = new HashMap<>();
  private final Map<Node, ClusterCopies> copies = new HashMap<>();

  /** Records and delays the questions of the first node. */
  private final class Questions implements NodeCopies, CensusRun.Listener {
    private final ClusterCopies real = Objects.requireNonNull(copies.get(cluster.node(0)));

    @Override
    public CompletionStage<Held> pieces(Member node, List<String> blobIds) {
      if (timeouts.getAndDecrement() > 0) {
        return CompletableFuture.failedStage(new PeerException.Unanswered(""));
      }
      asked.addAll(blobIds);
      return real.pieces(node, blobIds);
    }

    @Override
    public CompletionStage<Agreement> agreement(Member node, ShareQuestion question) {
      return slow.contains(node) ? new CompletableFuture<>() : real.agreement(node, question);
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
    public void estimated(BlobCensus census) {
      estimates.add(census);
    }
  }

  public Counting(MemoryCluster cluster, Path folder) {
    this.cluster = cluster;
    for (var node : cluster.nodes) {
      rows.put(node, new IndexRows(folder.resolve(node.id())));
      var groups = List.of(group(node));
      answerWith(
          node, new OwnShare(groups, GroupBlobLists.of(groups, CompletableFuture::new), node));
    }
  }

  private void answerWith(Node node, OwnShare share) {
    var own = new OwnCopies(node.disk, cluster.repair.copies(node), share);
    var handler = new ClusterCopies(own, node, cluster.network);
    copies.put(node, handler);
    node.serve(handler.responders());
  }

  /** Lets all other nodes answer by the rows of the first, as if they had none. */
  void keepRowsOnFirstNode() {
    var first = cluster.node(0);
    var served = new GroupBlobList(group(first), () -> CompletableFuture.completedStage(null));
    first.serve(new ListHandler(_ -> Optional.of(served)).responders());
    var group = new GroupDirectory.Group(REGION.id(), REGION, Set.of(first.id()));
    for (var node : cluster.nodes.subList(1, cluster.nodes.size())) {
      var list =
          new RemoteBlobList(group, Purpose.REPAIR, node, cluster.network, cluster.time.clock());
      answerWith(node, new OwnShare(List.of(), list, node));
    }
  }

  @Override
  public void close() {
    rows.values().forEach(IndexRows::close);
  }

  IndexRows rows(Node node) {
    return Objects.requireNonNull(rows.get(node));
  }

  private GroupRows group(Node node) {
    return new GroupRows(REGION.id(), rows(node));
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

  List<Node> targets(String blobId) {
    return Placement.targets(REGION, blobId, cluster.members()).stream()
        .map(member -> cluster.node(member.nodeId()))
        .toList();
  }

  static byte[] place(String blobId) {
    return RowKeys.extent(Samples.id(1), blobId, 1);
  }

  /** Gives the blobs rows on these nodes. */
  public void add(List<String> ids, List<Node> replicas) {
    var changes = new RowChanges();
    for (var id : ids) {
      var extent = Samples.extent(1, 3, 5, new Extent.Blob(id, LENGTH));
      changes.put(place(id), ExtentCodec.encode(extent, Optional.empty()));
    }
    apply(changes, replicas);
    blobs.addAll(ids);
  }

  void apply(RowChanges changes, List<Node> replicas) {
    var position = new LogPosition(1, ++index);
    replicas.forEach(node -> rows(node).apply(position, changes.encode()));
  }

  /** Gives a node a piece with made-up content. */
  void put(Node node, String piece) {
    node.disk.blobs.put(piece, List.of(new byte[LENGTH]));
  }

  void put(List<Slot> slots) {
    slots.forEach(slot -> put(cluster.node(slot.nodeId()), slot.piece().text()));
  }

  /** Gives the blobs rows on all nodes, and the pieces that the map wants. */
  void store(List<String> ids) {
    add(ids, cluster.nodes);
    ids.forEach(id -> put(cluster.map().slots(REGION, id)));
  }

  void lose(String blobId) {
    cluster.nodes.forEach(node -> node.disk.piecesOf(blobId).clear());
  }

  private CensusTaker.Duty duty() {
    var map = cluster.map();
    var basis =
        BlobCensus.Basis.of(
            map, REGION, id -> !cluster.node(id).silent, id -> cluster.node(id).disk.drivesAbsent);
    return new CensusTaker.Duty(map, basis);
  }

  /** Returns a taker that counts in the background. */
  CensusTaker taker() {
    var taker =
        new CensusTaker(
            group(cluster.node(0)), new Questions(), _ -> {}, Duration.ZERO, new Workers());
    taker.assign(Optional.of(duty()));
    return taker;
  }

  public BlobCensus count() throws InterruptedException {
    var duty = duty();
    var silent =
        cluster.nodes.stream()
            .filter(node -> node.silent)
            .map(Node::id)
            .collect(Collectors.toSet());
    var questions = new Questions();
    var expected = new CensusTally();
    new Holdings(questions, REGION, duty.map(), silent)
        .of(blobs)
        .forEach(one -> expected.add(one, 1, new BlobVerdict(duty.map(), REGION)));
    asked.clear();
    unreadable = 0;
    var census =
        new CensusRun(group(cluster.node(0)), questions, duty, known, questions)
            .take()
            .orElseThrow();
    assertEquals(expected.census(REGION.id(), duty.basis(), census.blobs(), false), census);
    return census;
  }
}
