package coffer.node.storage.coded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerStream;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.SlotTable;
import coffer.node.peer.tls.NodeName;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.MemoryLocalBlobs;
import coffer.node.storage.StoredRange;
import coffer.node.storage.disk.DamageReports;
import coffer.node.storage.replica.ChunkCalls;
import coffer.node.storage.replica.ChunkHandler;
import coffer.node.storage.replica.FileSupport;
import coffer.node.storage.replica.MinRedundancy;
import coffer.store.StoreException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory cluster with a layout. Calls and coding run on the caller's thread, and time passes
 * when the test says so. Arrays that return to a pool are overwritten.
 */
final class CodedCluster {
  static final Scope REGION = new Scope.Region();
  static final int CHUNK = BlobStore.CHUNK_BYTES;
  private static final byte[] RANDOM = new byte[44 << 20];

  static {
    new Random(51).nextBytes(RANDOM);
  }

  final List<Node> nodes = new ArrayList<>();

  /** The calls between nodes, without the prefix. */
  final List<String> paths = new ArrayList<>();

  /** The chunk arrays that writers have given back. */
  final List<byte[]> reused = new ArrayList<>();

  final CodingResources resources;
  Optional<Layout> layout = Optional.empty();
  boolean decodesFast = true;

  /** Runs before each call is carried out. */
  BiConsumer<Node, String> beforeCall = (node, path) -> {};

  private final List<Alarm> alarms = new ArrayList<>();
  private long now;

  private record Alarm(CompletableFuture<?> end, long dueNanos, Runnable otherwise) {}

  final class Node implements Members {
    final Member member;
    final MemoryLocalBlobs disk = new MemoryLocalBlobs(Clock.systemUTC());
    final List<String> suspected = new ArrayList<>();
    final LayoutBlobStore blobs;
    private final ChunkHandler handler;
    private final Deque<Runnable> held = new ArrayDeque<>();
    boolean down;

    /** Whether the others know that it does not answer. */
    boolean silent;

    /** The calls that wait until {@link #resume}. */
    Predicate<String> hangs = path -> false;

    /** The calls that this node does not know, as if it ran an earlier release. */
    Predicate<String> unknown = path -> false;

    /** The calls that are refused as by a node whose drives are away. */
    Predicate<String> refuses = path -> false;

    /** The calls that are refused as by a node whose queue is full. */
    Predicate<String> busy = path -> false;

    private Node(String zone, int drives) {
      var id = "%032x".formatted(nodes.size() + 1);
      member = new Member(id, zone, "h", 1, "r", Member.State.ACTIVE, "");
      disk.drives = drives;
      DamageReports reports = (piece, good) -> suspected.add(piece);
      handler = new ChunkHandler(disk, reports, () -> now, 64 << 20);
      var view = ClusterView.of(this, CodedCluster.this::map);
      var calls = new ChunkCalls(new Calls(), () -> now, CodedCluster.this::setAlarm, 64 << 20);
      blobs =
          new LayoutBlobStore(
              disk, calls, view, FileSupport.alone(this), reports, new MinRedundancy(0), resources);
    }

    @Override
    public Member self() {
      return member;
    }

    @Override
    public List<Member> all() {
      return map().members();
    }

    void resume() {
      hangs = path -> false;
      while (!held.isEmpty()) {
        held.remove().run();
      }
    }
  }

  CodedCluster(int zones, int nodesEach, int drives) {
    this(zones, nodesEach, drives, 256L * CHUNK);
  }

  /**
   * @param memory of each budget
   */
  CodedCluster(int zones, int nodesEach, int drives, long memory) {
    resources =
        new CodingResources(
            Runnable::run,
            () -> decodesFast,
            () -> now,
            this::setAlarm,
            new CiphertextBuffers(32L * CHUNK),
            new StripeMemory(memory),
            new StripeMemory(memory),
            new StripeMemory(memory),
            new CodingCounts());
    for (int number = 0; number < zones * nodesEach; number++) {
      nodes.add(new Node("zone" + number % zones, drives));
    }
  }

  /** Shard n and copy n go to node n, or round the nodes again. */
  CodedCluster coded(String text) {
    return coded(text, 0);
  }

  /**
   * @param first the node of slot 0
   */
  CodedCluster coded(String text, int first) {
    var code = Code.parse(text);
    SlotTable.Entries entries = (_, slot) -> node((first + slot) % nodes.size()).member.nodeId();
    var shards = new Layout.Shards(code, SlotTable.of(code.width(), entries));
    layout = Optional.of(new Layout(1, SlotTable.of(3, entries), Optional.of(shards)));
    return this;
  }

  Node node(int number) {
    return nodes.get(number);
  }

  ClusterMap map() {
    return new ClusterMap(
        nodes.stream().map(node -> node.member).toList(),
        Set.of(),
        layout.map(one -> Map.of(REGION, one)).orElse(Map.of()));
  }

  /** Like the real timer, it lets go of a task, and of the cells that it holds, at the end. */
  private void setAlarm(CompletableFuture<?> end, long nanos, Runnable otherwise) {
    var alarm = new Alarm(end, now + nanos, otherwise);
    alarms.add(alarm);
    var _ = end.whenComplete((result, failed) -> alarms.remove(alarm));
  }

  void pass(Duration time) {
    now += time.toNanos();
    var due = alarms.stream().filter(alarm -> alarm.dueNanos <= now).toList();
    alarms.removeAll(due);
    due.stream().filter(alarm -> !alarm.end.isDone()).forEach(alarm -> alarm.otherwise.run());
  }

  /** Lets every writer look at its nodes and its client so many times. */
  void look(int times) {
    for (int look = 0; look < times; look++) {
      pass(CodedBlob.LOOK);
    }
  }

  /** The bytes of every blob. */
  static byte[] content(long from, long to) {
    return Arrays.copyOfRange(RANDOM, (int) from, (int) to);
  }

  CompletableFuture<Void> append(BlobWriter writer, int chunk, long length) {
    var bytes = content((long) chunk * CHUNK, Math.min(length, (chunk + 1L) * CHUNK));
    Consumer<byte[]> reuse =
        array -> {
          Arrays.fill(array, (byte) 7);
          reused.add(array);
        };
    return writer.append(bytes, bytes.length, reuse).toCompletableFuture();
  }

  /** Writes like a caller that waits for each stage. */
  CompletableFuture<String> upload(BlobWriter writer, long length) {
    return upload(writer, 0, length);
  }

  /** Writes the rest, from a chunk on. */
  CompletableFuture<String> upload(BlobWriter writer, int from, long length) {
    return append(writer, from, Math.toIntExact(Math.ceilDiv(length, CHUNK)), length)
        .thenCompose(nothing -> writer.finish())
        .thenApply(nothing -> writer.blobId());
  }

  /** Appends the chunks from one up to another, which is not included. */
  CompletableFuture<Void> append(BlobWriter writer, int from, int to, long length) {
    var all = CompletableFuture.<Void>completedFuture(null);
    for (int chunk = from; chunk < to; chunk++) {
      int number = chunk;
      all = all.thenCompose(nothing -> append(writer, number, length));
    }
    return all;
  }

  CompletableFuture<String> upload(Node gateway, long length) {
    return upload(gateway.blobs.begin(REGION, OptionalLong.of(length)), length);
  }

  String write(long length) {
    return get(upload(node(0), length));
  }

  /** Reads a range in order; like a tag, the comparison with the content rejects wrong bytes. */
  CompletableFuture<Void> download(BlobReader reader, StoredRange range) {
    var all = CompletableFuture.<Void>completedFuture(null);
    for (int chunk = range.firstChunk(); chunk <= range.lastChunk(); chunk++) {
      var part = range.within(chunk, chunk);
      all =
          all.thenCompose(nothing -> reader.read(part.firstChunk(), range))
              .thenCompose(reading -> authenticate(reading, part));
    }
    return all;
  }

  CompletableFuture<Void> download(Node gateway, String blob, long length) {
    return download(gateway.blobs.open(REGION, blob, length), new StoredRange(0, length));
  }

  private CompletionStage<Void> authenticate(BlobReader.Reading reading, StoredRange part) {
    var bytes = reading.bytes();
    int from = (int) (part.from() % CHUNK);
    int to = from + (int) (part.to() - part.from());
    if (to > bytes.length
        || !Arrays.equals(bytes, from, to, RANDOM, (int) part.from(), (int) part.to())) {
      return reading.another().thenCompose(other -> authenticate(other, part));
    }
    Arrays.fill(bytes, (byte) 7);
    resources.buffers().give(bytes);
    reading.proved();
    return CompletableFuture.completedFuture(null);
  }

  /** The pieces of a blob on all nodes. */
  List<PieceId> pieces(String blob) {
    return nodes.stream()
        .flatMap(node -> node.disk.blobs.keySet().stream())
        .filter(piece -> piece.startsWith(blob))
        .sorted()
        .map(PieceId::parse)
        .toList();
  }

  long shards(String blob) {
    return pieces(blob).stream().filter(PieceId.Shard.class::isInstance).count();
  }

  long copies(String blob) {
    return pieces(blob).size() - shards(blob);
  }

  String shard(String blob, int number) {
    return new PieceId.Shard(blob, map().code(REGION).orElseThrow(), number).text();
  }

  Node holder(String piece) {
    return nodes.stream()
        .filter(node -> node.disk.blobs.containsKey(piece))
        .findAny()
        .orElseThrow();
  }

  long calls(String prefix) {
    return paths.stream().filter(path -> path.startsWith(prefix)).count();
  }

  /** Nothing is half written, and no memory is reserved. */
  void assertIdle() {
    nodes.stream()
        .filter(node -> !node.down)
        .forEach(node -> assertEquals(Set.of(), node.disk.open));
    assertEquals(0, resources.writing().reserved());
    assertEquals(0, resources.decoding().reserved());
    assertEquals(0, resources.ahead().reserved());
  }

  static <T extends @Nullable Object> T get(CompletionStage<T> stage) {
    assertTrue(stage.toCompletableFuture().isDone(), "it still waits");
    return stage.toCompletableFuture().join();
  }

  static StoreException refusal(CompletionStage<?> stage) {
    var failed = assertThrows(CompletionException.class, () -> get(stage));
    return assertInstanceOf(StoreException.class, failed.getCause());
  }

  private final class Calls implements FakePeerCalls {
    @Override
    public PeerStream stream(Member to) {
      var inTurn = FakePeerCalls.super.stream(to);
      return (path, body, timeout, array) -> {
        paths.add(path.substring(1 + ChunkHandler.PREFIX.length()));
        return inTurn.call(path, body, timeout, array);
      };
    }

    @Override
    public boolean reachable(Member member) {
      return nodes.stream().noneMatch(node -> node.silent && node.member.equals(member));
    }

    @Override
    public CompletionStage<byte[]> call(Member to, String whole, byte[] body, Duration timeout) {
      var path = whole.substring(1 + ChunkHandler.PREFIX.length());
      var node = nodes.stream().filter(one -> one.member.equals(to)).findAny().orElseThrow();
      beforeCall.accept(node, path);
      if (node.down) {
        return CompletableFuture.failedFuture(
            new PeerException(PeerException.Kind.UNREACHED, 0, "down"));
      }
      if (node.unknown.test(path)) {
        return CompletableFuture.failedFuture(
            new PeerException(PeerException.Kind.REFUSED, 400, "malformed"));
      }
      if (node.busy.test(path)) {
        return CompletableFuture.failedFuture(
            new PeerException(PeerException.Kind.REFUSED, 429, "refused"));
      }
      if (node.refuses.test(path)) {
        return CompletableFuture.failedFuture(
            new PeerException(PeerException.Kind.REFUSED, 503, "storage"));
      }
      var turn = new CompletableFuture<Void>();
      if (node.hangs.test(path)) {
        node.held.add(() -> turn.complete(null));
      } else {
        turn.complete(null);
      }
      // The body is read only now, as by a slow connection.
      return turn.thenCompose(
              nothing ->
                  node.handler.handle(
                      new PeerHandler.Call(new NodeName("c", "z", "n"), path, body.clone())))
          .thenApply(
              answer ->
                  switch (answer) {
                    case PeerHandler.Answer.Whole(var bytes) -> bytes;
                    case PeerHandler.Answer.Refused(var status, var message) ->
                        throw new PeerException(PeerException.Kind.REFUSED, status, message);
                    case PeerHandler.Answer.Streamed _ -> throw new IllegalStateException();
                  });
    }
  }
}
