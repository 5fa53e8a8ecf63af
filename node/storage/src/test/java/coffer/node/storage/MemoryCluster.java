package coffer.node.storage;

import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerPath;
import coffer.node.peer.Responder;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.peer.placement.SlotTable;
import coffer.node.storage.disk.DamageReports;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.piece.ChunkHandler;
import coffer.node.storage.repair.ManualRepair;
import coffer.node.storage.store.LayoutBlobStore;
import coffer.node.storage.write.Transfers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The storage of a cluster in memory, for tests that step one exact case by hand. Its nodes run the
 * product's writes, reads and repair, and a {@code Counting} adds the census. Calls and coding run
 * on the caller's thread, and time passes only when the test says so.
 *
 * <p>Random histories of whole clusters belong to {@code coffer.simulation}.
 */
public final class MemoryCluster {
  public static final Scope REGION = new Scope.Region();

  /** The name of the group that {@link #objectsOn} adds to the directory. */
  public static final String OBJECTS = "objects";

  public final List<Node> nodes = new ArrayList<>();
  public final ManualTime time = new ManualTime();
  public final MemoryNetwork network = new MemoryNetwork(this);
  public final Transfers transfers;
  public final ManualRepair repair = new ManualRepair(this);

  /** The layout of all nodes that have no map in {@link #stale}. */
  public Optional<Layout> layout = Optional.empty();

  public final Map<Node, ClusterMap> stale = new HashMap<>();

  /** The nodes that hold a second group of the region; none if there is no such group. */
  public List<Node> objectsOn = List.of();

  /** The IDs of the nodes that are marked out. */
  public final Set<String> out = new HashSet<>();

  /** A node, with switches for its failures. Their predicates get a path without its prefix. */
  public final class Node implements ClusterView {
    public Member member;
    public final MemoryLocalBlobs disk = new MemoryLocalBlobs(time.clock());
    public final ChunkCalls calls = new ChunkCalls(network, time::nanoTime, time::unless, 64 << 20);
    public LayoutBlobStore blobs;

    /** The pieces on this node that readers have reported as missing or damaged. */
    public final List<String> suspected = new ArrayList<>();

    private final DamageReports reports = (piece, _) -> suspected.add(piece);

    /** By the prefix of their paths. */
    public final Map<PeerPath, PeerHandler> handlers = new EnumMap<>(PeerPath.class);

    public boolean down;

    /** Whether the others know that it does not answer. */
    public boolean silent;

    /** Whether it serves only the calls for chunks, as while it starts. */
    public boolean starting;

    /** The calls that wait until {@link #resume} or {@link #timeOut}. */
    public Predicate<String> hangs = _ -> false;

    /** The calls that are refused as by a node whose drives are away. */
    public Predicate<String> refuses = _ -> false;

    /** The calls that are refused as by a node whose queue is full. */
    public Predicate<String> busy = _ -> false;

    /** The calls that hang. Each is carried out when its future completes. */
    public final Deque<CompletableFuture<Void>> hanging = new ArrayDeque<>();

    private Node(String zone, int drives) {
      var id = "%032x".formatted(nodes.size() + 1);
      member = new Member(id, zone, "h", 1, "r", Member.State.ACTIVE, "");
      disk.drives = drives;

      handlers.put(PeerPath.CHUNKS, new ChunkHandler(disk, reports, time::nanoTime, 64 << 20));
      blobs = transfers.blobStore(disk, calls, this, reports, Optional.empty());
    }

    /** Replaces the node's store by one whose blobs an index refers to. */
    public void useIndex(LayoutBlobStore.Index index) {
      blobs = transfers.blobStore(disk, calls, this, reports, Optional.of(index));
    }

    public void serve(List<Responder> responders) {
      responders.forEach(responder -> handlers.put(responder.path(), responder.handler()));
    }

    @Override
    public Member self() {
      return member;
    }

    @Override
    public List<Member> all() {
      return members();
    }

    @Override
    public ClusterMap map() {
      return stale.containsKey(this) ? stale.get(this) : MemoryCluster.this.map();
    }

    public String id() {
      return member.nodeId();
    }

    public void state(Member.State state) {
      member = member.in(state);
    }

    /** Carries out the calls that hang, and all later ones. */
    public void resume() {
      hangs = _ -> false;
      while (!hanging.isEmpty()) {
        hanging.remove().complete(null);
      }
    }

    /** Fails the calls that hang now. Later ones hang again. */
    public void timeOut() {
      var calls = List.copyOf(hanging);
      hanging.clear();
      var timeout = new PeerException.Unanswered("timed out");
      calls.forEach(call -> call.completeExceptionally(timeout));
    }
  }

  public MemoryCluster(int zones, int nodesEach) {
    this(zones, nodesEach, 1);
  }

  public MemoryCluster(int zones, int nodesEach, int drives) {
    this(zones, nodesEach, drives, 256L * BlobStore.CHUNK_BYTES);
  }

  /**
   * Creates the nodes, which take turns in joining the zones. There is no layout at first.
   *
   * @param memory the bytes of each budget for coding
   */
  public MemoryCluster(int zones, int nodesEach, int drives, long memory) {
    transfers = new Transfers(this, memory);
    for (int number = 0; number < zones * nodesEach; number++) {
      nodes.add(new Node("zone" + number % zones, drives));
    }
    nodes.forEach(repair::install);
  }

  public Node node(int number) {
    return nodes.get(number);
  }

  public Node node(String nodeId) {
    return nodes.stream().filter(node -> node.id().equals(nodeId)).findFirst().orElseThrow();
  }

  public List<Member> members() {
    return nodes.stream().map(node -> node.member).toList();
  }

  /** Returns the map of the nodes that are up to date. */
  public ClusterMap map() {
    var groups = new ArrayList<>(GroupDirectory.of(members()).groups());
    if (!objectsOn.isEmpty()) {
      var holders = objectsOn.stream().map(Node::id).collect(Collectors.toSet());
      groups.add(new GroupDirectory.Group(OBJECTS, REGION, holders));
    }
    return new ClusterMap(
        members(),
        out,
        layout.map(one -> Map.of(REGION, one)).orElse(Map.of()),
        new GroupDirectory(groups));
  }

  /** Sets a layout in which shard n and copy n go to node n, or round the nodes again. */
  public MemoryCluster coded(String code) {
    return coded(code, 0);
  }

  /**
   * @param first the node of slot 0
   */
  public MemoryCluster coded(String code, int first) {
    SlotTable.Entries entries = (_, slot) -> node((first + slot) % nodes.size()).id();
    layOut(Code.parse(code), entries);
    return this;
  }

  /** Sets the next layout, with three copies in the first slots of the shards. */
  public Layout layOut(Code code, SlotTable.Entries entries) {
    var shards = new Layout.Shards(code, SlotTable.of(code.width(), entries));
    return layOut(SlotTable.of(3, entries), Optional.of(shards));
  }

  /**
   * Sets the next layout, the same in all partitions.
   *
   * @param code empty for none
   * @param shards the position of each shard's node, as a digit; likewise {@code copies}
   */
  public Layout layOut(String copies, String code, String shards) {
    return layOut(
        table(copies),
        code.isEmpty()
            ? Optional.empty()
            : Optional.of(new Layout.Shards(Code.parse(code), table(shards))));
  }

  private Layout layOut(SlotTable copies, Optional<Layout.Shards> shards) {
    var next = new Layout(layout.map(Layout::version).orElse(0L) + 1, copies, shards);
    layout = Optional.of(next);
    return next;
  }

  private SlotTable table(String digits) {
    return SlotTable.of(digits.length(), (_, slot) -> node(digits.charAt(slot) - '0').id());
  }

  public void pass(Duration duration) {
    time.pass(duration);
  }

  /** Returns the pieces of a blob that the nodes hold. */
  public Set<Slot> held(String blob) {
    return nodes.stream()
        .flatMap(
            node ->
                node.disk.piecesOf(blob).keySet().stream()
                    .map(piece -> new Slot(PieceId.parse(piece), node.id())))
        .collect(Collectors.toSet());
  }

  public long shards(String blob) {
    return held(blob).stream().filter(slot -> slot.piece() instanceof PieceId.Shard).count();
  }

  public long copies(String blob) {
    return held(blob).size() - shards(blob);
  }

  /** Returns the ID of a shard under the layout's code. */
  public String shard(String blob, int number) {
    return new PieceId.Shard(blob, map().code(REGION).orElseThrow(), number).text();
  }

  public Node holder(String piece) {
    return nodes.stream()
        .filter(node -> node.disk.blobs.containsKey(piece))
        .findAny()
        .orElseThrow();
  }
}
