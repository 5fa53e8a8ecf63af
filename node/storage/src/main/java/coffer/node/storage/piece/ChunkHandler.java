package coffer.node.storage.piece;

import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.RefusalException;
import coffer.node.peer.Responder;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.ReadTarget;
import coffer.node.storage.ShardSums;
import coffer.node.storage.disk.DamageReports;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.piece.ChunkRequest.Abandon;
import coffer.node.storage.piece.ChunkRequest.Delete;
import coffer.node.storage.piece.ChunkRequest.Finish;
import coffer.node.storage.piece.ChunkRequest.Held;
import coffer.node.storage.piece.ChunkRequest.PiecesOf;
import coffer.node.storage.piece.ChunkRequest.Read;
import coffer.node.storage.piece.ChunkRequest.ReadRange;
import coffer.node.storage.piece.ChunkRequest.Sums;
import coffer.node.storage.piece.ChunkRequest.Vacant;
import coffer.node.storage.piece.ChunkRequest.Verify;
import coffer.node.storage.piece.ChunkRequest.Write;
import coffer.stage.StageFailure;
import coffer.store.HeapShare;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server for chunk calls of other nodes, at {@link PeerPath#CHUNKS}. Calls that write one blob
 * must not overlap. An unfinished blob without calls for {@link #IDLE} is abandoned.
 */
public final class ChunkHandler implements PeerHandler {

  private static final Logger LOG = LoggerFactory.getLogger(ChunkHandler.class);
  static final Duration IDLE = Duration.ofMinutes(10);

  /**
   * As {@link #IDLE}, for a blob that the index refers to, so that its writer has finished or
   * failed.
   */
  static final Duration IDLE_REFERENCED = Duration.ofSeconds(20);

  private static final int OPEN_BLOBS_MAX = 4096;
  private static final int FINISHED_MAX = 4096;
  private static final byte[] NO_BYTES = {};
  private static final Answer.Whole DONE = new Answer.Whole(NO_BYTES);

  private final LocalBlobs local;
  private final VacantPartitions vacant;
  private final DamageReports suspects;
  private final LongSupplier nanoTime;
  private final long bytesMax;
  private final AtomicLong bytesWaiting = new AtomicLong();
  private final CiphertextBuffers buffers = CiphertextBuffers.ofHeap();

  /** Blobs being written, by id, least recently used first. */
  private final Map<String, Open> open = new LinkedHashMap<>(64, 0.75f, true);

  /** Results of recently finished blobs, the latest last; guarded by {@link #open}. */
  private final SequencedMap<String, CompletionStage<Void>> finished = new LinkedHashMap<>();

  /** A blob that another node is writing here; guarded by {@link #open}. */
  private static final class Open {
    private final BlobWriter blob;
    private int chunks;
    private long usedAt;

    private Open(BlobWriter blob) {
      this.blob = blob;
    }
  }

  /**
   * @param nanoTime a monotonic clock
   * @param bytesMax chunk bytes that may wait for the disk before new pieces are refused; pieces
   *     that are under way have as many again
   */
  public ChunkHandler(
      LocalBlobs local, DamageReports suspects, LongSupplier nanoTime, long bytesMax) {
    this.local = local;
    vacant = new VacantPartitions(local, VacantPartitions.WAIT_MAX);
    this.suspects = suspects;
    this.nanoTime = nanoTime;
    this.bytesMax = bytesMax;
  }

  /** Uses the system clock and the budget of this process. */
  public static ChunkHandler over(LocalBlobs local, DamageReports suspects) {
    return new ChunkHandler(local, suspects, System::nanoTime, HeapShare.PEER_CHUNKS.bytes() / 2);
  }

  @Override
  public byte[] arrayFor(int bodyBytes) {
    return buffers.take(bodyBytes);
  }

  @Override
  public void sent(byte[] body) {
    buffers.give(body);
  }

  public Responder responder() {
    return new Responder(PeerPath.CHUNKS, this);
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    try {
      return answer(ChunkRequest.parse(call.tail(), call.body()))
          .exceptionally(failed -> refusal(StageFailure.cause(failed)));
    } catch (RuntimeException failed) {
      return CompletableFuture.completedFuture(refusal(failed));
    }
  }

  private CompletionStage<Answer> answer(ChunkRequest request) {
    return switch (request) {
      case Write write -> write(write).thenApply(nothing -> DONE);
      case Finish(var blobId, var chunks, var sums) ->
          finish(blobId, chunks, sums).thenApply(nothing -> DONE);
      case Abandon(var blobId) -> abandon(blobId).thenApply(nothing -> DONE);
      case Read(var blobId, var chunk, var checked) ->
          (checked ? local.readVerified(blobId, chunk) : read(blobId, chunk))
              .thenApply(Answer.Whole::new);
      case ReadRange(var blobId, var range) ->
          local.readRange(blobId, range).thenApply(Answer.Whole::new);
      case Delete(var blobIds) -> delete(blobIds).thenApply(nothing -> DONE);
      case Vacant _ -> vacant.find().thenApply(bits -> new Answer.Whole(bits.toByteArray()));
      case Held(var blobIds) -> local.held(blobIds).thenApply(ChunkHandler::numbers);
      case PiecesOf(var blobIds) ->
          local.pieces(blobIds).thenApply(PieceList::encode).thenApply(Answer.Whole::new);
      case Sums(var shardId) ->
          local.sums(shardId).thenApply(sums -> new Answer.Whole(sums.bytes()));
      case Verify(var blobId, var goodNodeId) -> {
        suspects.suspect(blobId, goodNodeId);
        yield CompletableFuture.completedFuture(DONE);
      }
    };
  }

  /** Most chunks of a file are whole, and are read into an array of the pool. */
  private CompletionStage<byte[]> read(String pieceId, int chunk) {
    if (BlobId.parse(pieceId).lane() != BlobId.Lane.FILE) {
      return local.read(pieceId, chunk);
    }
    var offered = new AtomicReference<byte @Nullable []>();
    Supplier<byte[]> array =
        () -> {
          var whole = buffers.take(BlobStore.CHUNK_BYTES);
          offered.set(whole);
          return whole;
        };
    return local
        .read(pieceId, chunk, new ReadTarget(BlobStore.CHUNK_BYTES, array))
        .thenApply(
            bytes -> {
              var unused = offered.get();
              // No drive writes a short chunk into an array of another length.
              if (unused != null && bytes.length != unused.length) {
                buffers.give(unused);
              }
              return bytes;
            });
  }

  private CompletionStage<Void> write(Write write) {
    var bytes = write.bytes();
    // Pieces that are under way go first. The sender repeats a chunk that is refused here.
    if (bytesWaiting.addAndGet(bytes.length) > (write.chunk() == 0 ? bytesMax : 2 * bytesMax)) {
      bytesWaiting.addAndGet(-bytes.length);
      return refused(PeerRefusal.BUSY);
    }
    CompletionStage<Void> stored;
    try {
      stored = store(write, bytes);
    } catch (RuntimeException failed) {
      stored = CompletableFuture.failedFuture(failed);
    }
    return stored.whenComplete((nothing, failed) -> bytesWaiting.addAndGet(-bytes.length));
  }

  private CompletionStage<Void> store(Write write, byte[] bytes) {
    synchronized (open) {
      expire();
      var blob = write.chunk() == 0 ? begin(write) : next(write.blobId(), write.chunk());
      if (blob == null) {
        return refused(write.chunk() == 0 ? PeerRefusal.BUSY : PeerRefusal.CONFLICT);
      }
      blob.chunks++;
      var appended = blob.blob.append(bytes, bytes.length, buffers::give);
      // Queue both now, so that nothing comes between them.
      var done =
          write.last()
              ? appended.thenCombine(end(write.blobId(), blob, write.sums()), (a, b) -> b)
              : appended;
      return guarded(write.blobId(), blob, done);
    }
  }

  private @Nullable Open begin(Write write) {
    if (open.size() >= OPEN_BLOBS_MAX) {
      return null;
    }
    if (open.containsKey(write.blobId())) {
      throw PeerRefusal.CONFLICT.because("out of order");
    }
    var begun = new Open(local.receive(write.blobId(), write.storedBytes()));
    begun.usedAt = nanoTime.getAsLong();
    open.put(write.blobId(), begun);
    return begun;
  }

  private @Nullable Open next(String blobId, int chunks) {
    var found = open.get(blobId);
    if (found == null || found.chunks != chunks) {
      return null;
    }
    found.usedAt = nanoTime.getAsLong();
    return found;
  }

  private CompletionStage<Void> finish(String blobId, int chunks, Optional<ShardSums> sums) {
    synchronized (open) {
      var blob = next(blobId, chunks);
      return blob == null
          ? refused(PeerRefusal.CONFLICT)
          : guarded(blobId, blob, end(blobId, blob, sums));
    }
  }

  private CompletionStage<Void> end(String blobId, Open blob, Optional<ShardSums> sums) {
    open.remove(blobId);
    var end = sums.map(blob.blob::finish).orElseGet(blob.blob::finish);
    finished.putLast(blobId, end);
    if (finished.size() > FINISHED_MAX) {
      finished.pollFirstEntry();
    }
    return end;
  }

  /** Abandons a blob after a failed call; this node will fetch it from others. */
  private CompletionStage<Void> guarded(String blobId, Open blob, CompletionStage<Void> stage) {
    return stage.whenComplete(
        (nothing, failed) -> {
          if (failed != null) {
            synchronized (open) {
              open.remove(blobId, blob);
            }
            blob.blob.abandon();
          }
        });
  }

  /**
   * Deletes only what was received by calls: by the time a delayed call arrives, this node may have
   * fetched the blob from others because the index refers to it. Leftovers are collected as
   * garbage.
   */
  private CompletionStage<Void> abandon(String blobId) {
    synchronized (open) {
      var blob = open.remove(blobId);
      if (blob != null) {
        LOG.debug("blob {}: its writer dropped this replica before its end", blobId);
        blob.blob.abandon();
        return CompletableFuture.completedFuture(null);
      }
      var end = finished.remove(blobId);
      LOG.debug("blob {}: its writer dropped this replica; finished: {}", blobId, end != null);
      // After its end, which would otherwise mark a deleted blob as complete.
      return end == null
          ? CompletableFuture.completedFuture(null)
          : end.handle((nothing, failed) -> blobId)
              .thenCompose(ended -> local.delete(List.of(ended)));
    }
  }

  private CompletionStage<Void> delete(List<String> blobIds) {
    synchronized (open) {
      var deleted = Set.copyOf(blobIds);
      for (var pieceId : List.copyOf(open.keySet())) {
        if (deleted.contains(PieceId.blobOf(pieceId))) {
          Objects.requireNonNull(open.remove(pieceId)).blob.abandon();
        }
      }
    }
    return local.deleteAll(blobIds);
  }

  /** Abandons blobs without recent calls. */
  private void expire() {
    long now = nanoTime.getAsLong();
    var eldest = open.entrySet().iterator();
    while (eldest.hasNext()) {
      var next = eldest.next();
      long idle = now - next.getValue().usedAt;
      if (idle < IDLE.toNanos()) {
        return;
      }
      // A shard gets only every k-th chunk of a slow client.
      int turns =
          PieceId.parse(next.getKey()) instanceof PieceId.Shard shard ? shard.code().data() : 1;
      if (idle >= turns * IDLE.toNanos()) {
        eldest.remove();
        LOG.info("abandoned blob {}: its writer has stopped", next.getKey());
        next.getValue().blob.abandon();
      }
    }
  }

  /** Abandons blobs without recent calls; call periodically, since writes may cease. */
  public void expireIdle() {
    synchronized (open) {
      expire();
    }
  }

  /**
   * Abandons the pieces of a blob that the index refers to if they had no calls for {@link
   * #IDLE_REFERENCED}, so that it can be fetched from others. Ignores all other blobs.
   */
  public void abandonIdle(String blobId) {
    synchronized (open) {
      var blob = PieceId.blobOf(blobId);
      long before = nanoTime.getAsLong() - IDLE_REFERENCED.toNanos();
      var idle =
          open.entrySet().stream()
              .filter(one -> one.getKey().startsWith(blob) && one.getValue().usedAt - before <= 0)
              .map(Map.Entry::getKey)
              .toList();
      for (var piece : idle) {
        LOG.info("abandoned blob {}: its writer has stopped, fetching it from other nodes", piece);
        Objects.requireNonNull(open.remove(piece)).blob.abandon();
      }
    }
  }

  private static Answer numbers(int[] numbers) {
    var body = ByteBuffer.allocate(numbers.length * Integer.BYTES);
    body.asIntBuffer().put(numbers);
    return new Answer.Whole(body.array());
  }

  private static <T> CompletionStage<T> refused(PeerRefusal refusal) {
    return CompletableFuture.failedFuture(refusal.because("refused"));
  }

  private static Answer refusal(Throwable failed) {
    return switch (failed) {
      case RefusalException refusal -> refusal.answer();
      case IllegalArgumentException _ -> new Answer.Refused(PeerRefusal.MALFORMED, "malformed");
      case ChunkStoreException storage -> new Answer.Refused(refusal(storage.kind()), "storage");
      default -> {
        LOG.error("a chunk call failed", failed);
        yield new Answer.Refused(PeerRefusal.FAILED, "failed");
      }
    };
  }

  private static PeerRefusal refusal(ChunkStoreException.Kind kind) {
    return switch (kind) {
      case FULL -> PeerRefusal.FULL;
      case CLOSED, FAILED -> PeerRefusal.UNAVAILABLE;
      case BUSY -> PeerRefusal.BUSY;
      case MISSING -> PeerRefusal.NOT_FOUND;
      case DAMAGED -> PeerRefusal.GONE;
    };
  }
}
