package coffer.node.storage.piece;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.PeerStream;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobId;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.ShardSums;
import coffer.node.storage.StoredRange;
import coffer.node.storage.TimeLimits;
import coffer.node.storage.disk.LocalBlobs;
import coffer.stage.Backoff;
import coffer.stage.RequestScope;
import coffer.stage.StageFailure;
import coffer.stage.Timeline;
import coffer.stage.Timeouts;
import coffer.store.HeapShare;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The client for chunk calls to other nodes, which also tracks their recent responsiveness. Stages
 * fail with {@link PeerException}.
 */
public final class ChunkCalls {
  /** For a node that answers other calls: it is only busy, and its piece may have no substitute. */
  public static final Duration BUSY_TIMEOUT = Duration.ofSeconds(40);

  /** For a node that is not reachable by then. */
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The pauses before a chunk is sent again to a node that had no room for it. */
  private static final Backoff RESEND = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));

  /** A call that takes longer shows that the node, not the distance, sets the pace. */
  public static final Duration PROMPT = Duration.ofSeconds(1);

  private static final long SLOW_NANOS = Duration.ofSeconds(3).toNanos();
  private static final int SWAMPED_FACTOR = 4;
  private static final byte[] NO_BYTES = {};

  private final PeerCalls calls;
  private final LongSupplier nanoTime;
  private final TimeLimits timer;
  private final long bytesUnansweredMax;
  private final Map<String, Peer> peers;
  private final @Nullable RequestScope timed;
  private final @Nullable PeerStream stream;

  /** The recent state of a node. */
  private static final class Peer {
    private final AtomicLong unanswered = new AtomicLong();
    private volatile long slowUntil;
    private volatile boolean slow;
    private volatile long busyUntil;

    Peer(long now) {
      busyUntil = now;
    }
  }

  /**
   * @param nanoTime a monotonic clock
   * @param bytesUnansweredMax limit of chunk bytes in flight to a node before it gets no new
   *     copies, unless the other nodes are as busy
   */
  public ChunkCalls(
      PeerCalls calls, LongSupplier nanoTime, TimeLimits timer, long bytesUnansweredMax) {
    this.timer = timer;
    this.calls = calls;
    this.nanoTime = nanoTime;
    this.bytesUnansweredMax = bytesUnansweredMax;
    peers = new ConcurrentHashMap<>();
    timed = null;
    stream = null;
  }

  private ChunkCalls(ChunkCalls shared, @Nullable RequestScope timed, @Nullable PeerStream stream) {
    timer = shared.timer;
    calls = shared.calls;
    nanoTime = shared.nanoTime;
    bytesUnansweredMax = shared.bytesUnansweredMax;
    peers = shared.peers;
    this.timed = timed;
    this.stream = stream;
  }

  /** The same calls, counted for the timeline of a request; these unless there is one. */
  ChunkCalls within(@Nullable RequestScope request) {
    return request == null ? this : new ChunkCalls(this, request, stream);
  }

  /** The same calls in a new stream, for one piece. They must all go to this node. */
  ChunkCalls streamTo(Member node) {
    return new ChunkCalls(this, timed, calls.stream(node));
  }

  /** Uses the system clock; a node like this one gets as much as it takes for new pieces. */
  public static ChunkCalls over(PeerCalls calls) {
    return new ChunkCalls(
        calls, System::nanoTime, Timeouts.SHARED::unless, HeapShare.PEER_CHUNKS.bytes() / 2);
  }

  /** The calls of a standalone node, which reach nobody. */
  public static ChunkCalls none() {
    return over(PeerCalls.NONE);
  }

  /**
   * Whether the node should be preferred: it is reachable, has answered in time lately, and has no
   * backlog that the others lack.
   */
  public boolean usable(Member member) {
    return answersInTime(member) && !isSwamped(peer(member));
  }

  /** Whether the node is reachable, and no call to it has just timed out. */
  public boolean answersInTime(Member member) {
    var peer = peer(member);
    return calls.reachable(member) && !(peer.slow && nanoTime.getAsLong() - peer.slowUntil < 0);
  }

  /** When all nodes have a backlog, to leave one out would only add the work of repair. */
  private boolean isSwamped(Peer peer) {
    long unanswered = peer.unanswered.get();
    if (unanswered <= bytesUnansweredMax) {
      return false;
    }
    var others =
        peers.values().stream()
            .filter(other -> !other.equals(peer))
            .mapToLong(other -> other.unanswered.get())
            .sorted()
            .toArray();
    return others.length == 0 || unanswered > SWAMPED_FACTOR * others[others.length / 2];
  }

  boolean reachable(Member member) {
    return calls.reachable(member);
  }

  /** Whether so many bytes are in flight to the node that writers should let it catch up. */
  boolean backlogged(Member member) {
    return peer(member).unanswered.get() >= bytesUnansweredMax / 4;
  }

  /**
   * Whether chunks may be sent ahead of answers. To a busy node they would only hold memory, spend
   * their time limit behind others, or be refused.
   */
  boolean keepsUp(Member member) {
    return reachable(member)
        && !backlogged(member)
        && nanoTime.getAsLong() - peer(member).busyUntil >= 0;
  }

  /**
   * Sends a cell of a piece, or its end, or both.
   *
   * @param cells the number of cells before this step
   * @param storedBytes the piece's length, if known
   */
  CompletionStage<Void> write(
      Member to, String pieceId, int cells, PieceStep step, OptionalLong storedBytes) {
    var options = new ArrayList<String>();
    step.sums().ifPresent(sums -> options.add(option(sums)));
    if (step.cell().isEmpty()) {
      var path = path(ChunkPaths.FINISH, pieceId, String.valueOf(cells)) + query(options);
      return done(patientCall(to, path, NO_BYTES));
    }
    if (step.last()) {
      options.addFirst(ChunkPaths.LAST);
    }
    if (cells == 0 && storedBytes.isPresent() && step.sums().isEmpty()) {
      options.addFirst(ChunkPaths.BYTES + storedBytes.getAsLong());
    }
    var path = path(ChunkPaths.WRITE, pieceId, String.valueOf(cells)) + query(options);
    return send(to, path, step.cell().get().exact(), 0, nanoTime.getAsLong());
  }

  /** Takes a node's refusal of a chunk as back-pressure: the chunk is sent again, ever later. */
  private CompletionStage<Void> send(Member to, String path, byte[] body, int pauses, long begun) {
    return done(patientCall(to, path, body))
        .exceptionallyCompose(
            failed -> {
              if (!isBusy(failed) || nanoTime.getAsLong() - begun >= BUSY_TIMEOUT.toNanos()) {
                return CompletableFuture.failedFuture(failed);
              }
              var paused = new CompletableFuture<Void>();
              peer(to).unanswered.addAndGet(body.length);
              timer.unless(paused, RESEND.pause(pauses).toNanos(), () -> paused.complete(null));
              return paused.thenCompose(
                  _ -> {
                    peer(to).unanswered.addAndGet(-body.length);
                    return send(to, path, body, pauses + 1, begun);
                  });
            });
  }

  private static boolean isBusy(Throwable failed) {
    return PeerRefusal.BUSY.caused(failed);
  }

  private static String option(ShardSums sums) {
    return ChunkPaths.WITH_SUMS + HexFormat.of().formatHex(sums.bytes());
  }

  CompletionStage<Void> abandon(Member to, String blobId) {
    return done(patientCall(to, path(ChunkPaths.ABANDON, blobId), NO_BYTES));
  }

  /** Reads one chunk. */
  CompletionStage<byte[]> read(Member from, String blobId, int chunk) {
    var path = path(ChunkPaths.READ, blobId, String.valueOf(chunk));
    return patientCall(from, path, NO_BYTES);
  }

  /** Reads some bytes of one chunk. */
  CompletionStage<byte[]> readRange(Member from, String blobId, StoredRange range) {
    var path =
        path(
            ChunkPaths.RANGE, blobId, String.valueOf(range.from()), String.valueOf(range.length()));
    return patientCall(from, path, NO_BYTES);
  }

  /**
   * Reads one chunk after verifying its checksum on disk; fails with status 410 when that is wrong.
   */
  public CompletionStage<byte[]> readChecked(Member from, String blobId, int chunk) {
    var path = path(ChunkPaths.READ, blobId, String.valueOf(chunk));
    return call(from, path + query(List.of(ChunkPaths.CHECKED)), NO_BYTES, TIMEOUT);
  }

  /** Deletes all pieces of the blobs. */
  public CompletionStage<Void> delete(Member to, List<String> blobIds) {
    CompletionStage<Void> all = CompletableFuture.completedFuture(null);
    for (int from = 0; from < blobIds.size(); from += ChunkPaths.BLOBS_MAX) {
      var body = ids(blobIds.subList(from, Math.min(blobIds.size(), from + ChunkPaths.BLOBS_MAX)));
      all = all.thenCompose(nothing -> done(call(to, path(ChunkPaths.DELETE), body, TIMEOUT)));
    }
    return all;
  }

  /** The {@link VacantPartitions} of a node. */
  CompletionStage<BitSet> vacant(Member from) {
    return call(from, path(ChunkPaths.VACANT), NO_BYTES, TIMEOUT).thenApply(BitSet::valueOf);
  }

  /**
   * As {@link LocalBlobs#held}.
   *
   * @param blobIds at most 4096
   */
  public CompletionStage<int[]> held(Member from, List<String> blobIds) {
    return call(from, path(ChunkPaths.HELD), ids(blobIds), TIMEOUT)
        .thenApply(
            answer -> {
              if (answer.length != blobIds.size() * Integer.BYTES) {
                throw new PeerException.Unreadable("an answer of the wrong length");
              }
              var held = new int[blobIds.size()];
              ByteBuffer.wrap(answer).asIntBuffer().get(held);
              return held;
            });
  }

  /**
   * As {@link LocalBlobs#pieces}.
   *
   * @param blobIds at most 4096
   */
  CompletionStage<List<HeldBlob>> pieces(Member from, List<String> blobIds) {
    return call(from, path(ChunkPaths.PIECES), ids(blobIds), TIMEOUT).thenApply(PieceList::decode);
  }

  /** As {@link LocalBlobs#sums}. */
  CompletionStage<ShardSums> sums(Member from, String shardId) {
    return call(from, path(ChunkPaths.SUMS, shardId), NO_BYTES, TIMEOUT).thenApply(ShardSums::of);
  }

  /** Asks a node to replace its replica by that of another, which has proved to be good. */
  public CompletionStage<Void> verify(Member at, String blobId, String goodNodeId) {
    var path = path(ChunkPaths.VERIFY, blobId) + query(List.of(ChunkPaths.FROM + goodNodeId));
    return done(call(at, path, NO_BYTES, TIMEOUT));
  }

  /** A call for a client's request, which waits for a busy node, but not for a silent one. */
  private CompletionStage<byte[]> patientCall(Member to, String path, byte[] body) {
    if (!calls.reachable(to)) {
      return call(to, path, body, TIMEOUT);
    }
    var answer = call(to, path, body, BUSY_TIMEOUT).toCompletableFuture().copy();
    failIfSilent(to, answer);
    return answer;
  }

  private void failIfSilent(Member to, CompletableFuture<byte[]> answer) {
    timer.unless(
        answer,
        TIMEOUT.toNanos(),
        () -> {
          if (calls.reachable(to)) {
            failIfSilent(to, answer);
          } else {
            answer.completeExceptionally(new PeerException.Unanswered("the node does not answer"));
          }
        });
  }

  private CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
    var peer = peer(to);
    peer.unanswered.addAndGet(body.length);
    long begun = nanoTime.getAsLong();
    var through = stream == null ? calls.stream(to) : stream;
    return attempt(() -> through.call(path, body, timeout, CiphertextBuffers.ofHeap()::take))
        .whenComplete(
            (answer, failed) -> {
              peer.unanswered.addAndGet(-body.length);
              long now = nanoTime.getAsLong();
              if (now - begun > PROMPT.toNanos() || (failed != null && isBusy(failed))) {
                peer.busyUntil = now + TIMEOUT.toNanos();
              }
              if (failed == null) {
                peer.slow = false;
              } else if (StageFailure.cause(failed) instanceof PeerException.Unanswered) {
                avoid(peer);
              }
            });
  }

  private void avoid(Peer peer) {
    peer.slowUntil = nanoTime.getAsLong() + SLOW_NANOS;
    peer.slow = true;
  }

  private CompletionStage<byte[]> attempt(Supplier<CompletionStage<byte[]>> call) {
    return StageFailure.attempt(() -> Timeline.within(timed, call));
  }

  private Peer peer(Member member) {
    return peers.computeIfAbsent(member.nodeId(), id -> new Peer(nanoTime.getAsLong()));
  }

  private static CompletionStage<Void> done(CompletionStage<byte[]> call) {
    return call.thenAccept(answer -> {});
  }

  private static String path(String... parts) {
    return PeerPath.CHUNKS.text() + String.join("/", parts);
  }

  private static String query(List<String> options) {
    return options.isEmpty() ? "" : "?" + String.join("&", options);
  }

  private static byte[] ids(List<String> blobIds) {
    var ids = ByteBuffer.allocate(blobIds.size() * BlobId.BYTES);
    for (var id : blobIds) {
      if (id.length() != PieceId.BLOB_DIGITS) {
        throw new IllegalArgumentException("lists have the ids of blobs, not of their pieces");
      }
      ids.put(BlobId.parse(id).bytes());
    }
    return ids.array();
  }
}
