package coffer.node.storage.store;

import coffer.node.peer.placement.PieceId;
import coffer.node.runtime.dispatch.SerialExecutor;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ReadTarget;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.StoredRange;
import coffer.node.storage.erasure.CodingResources;
import coffer.node.storage.piece.PieceFailures;
import coffer.node.storage.piece.Pieces;
import coffer.node.storage.piece.PlacedPiece;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The search for the first chunk of a range. It follows the best way that is known; when a piece
 * fails it takes the next, and when none is left it asks nodes. Beside a slow way it starts
 * another. No cell is read twice.
 */
final class ChunkSearch {
  private final PieceReader.Parts parts;
  private final CodingResources resources;
  private final Whereabouts whereabouts;
  private final Suspects suspects;
  private final StoredRange range;
  private final Doubts doubts;
  private final CompletableFuture<Found> result = new CompletableFuture<>();
  private final SerialExecutor serial =
      SerialExecutor.direct(failed -> fail(StorageFailures.of(failed)));
  private final Lookups lookups;
  private final Map<Way.Cell, CompletableFuture<byte[]>> reads = new HashMap<>();
  private final Set<PlacedPiece> excluded = new HashSet<>();
  private final Set<PlacedPiece> slow = new HashSet<>();
  private final List<Throwable> unreached = new ArrayList<>();

  /** The latest way, whose failure starts the next; earlier ones can only succeed. */
  private @Nullable Way current;

  private boolean locating;
  private boolean retried;
  private boolean hasMemory;

  /** Set when a shard was not in its slot: the blob may be in copies, or of another code. */
  private boolean confirmedOnly;

  /**
   * @param chunks from the first of the range on; the receiver owns the arrays
   */
  record Found(Way way, List<byte[]> chunks) {}

  ChunkSearch(
      PieceReader.Parts parts,
      Whereabouts whereabouts,
      Suspects suspects,
      StoredRange range,
      Doubts doubts) {
    this.parts = parts;
    this.resources = parts.resources();
    this.whereabouts = whereabouts;
    this.suspects = suspects;
    this.range = range;
    this.doubts = doubts;
    lookups = new Lookups(whereabouts, serial, this::located);
  }

  CompletionStage<Found> start() {
    serial.execute(this::next);
    return result;
  }

  /** Begins with a way that the reader has chosen, unless that would have to wait for memory. */
  CompletionStage<Found> start(Way planned) {
    serial.execute(
        () -> {
          if (takeMemoryNow(planned.extraBytes())) {
            follow(planned);
          } else {
            next();
          }
        });
    return result;
  }

  private Optional<Way> way(Predicate<PlacedPiece> without) {
    return whereabouts.way(
        range,
        source -> excluded.contains(source) || doubts.excludes(source) || without.test(source),
        confirmedOnly);
  }

  private void next() {
    current = null;
    if (result.isDone()) {
      return;
    }
    var way = way(_ -> false);
    if (way.isEmpty()) {
      locate();
      return;
    }
    locating = false;
    long bytes = way.get().extraBytes();
    if (takeMemoryNow(bytes)) {
      follow(way.get());
    } else {
      resources
          .decoding()
          .reserve(bytes)
          .whenComplete((nothing, refused) -> serial.execute(() -> granted(bytes, refused)));
    }
  }

  private void locate() {
    boolean pending = lookups.goOn();
    if (!pending && !retried && excluded.removeIf(lookups::hasReached)) {
      // One call that failed must not break a download, if its node answers again. The second
      // is a checked one, which also waits for a drive that lags.
      retried = true;
      next();
    } else if (!pending) {
      unreached.addAll(lookups.failures());
      suspects.gaveUp();
      fail(unreached.isEmpty() ? StorageFailures.lost() : unavailable());
    } else if (!locating) {
      locating = true;
      whenSlow(result, lookups::widen);
    }
  }

  private StoreException unavailable() {
    boolean busy = PieceFailures.error(unreached).failure() == Failure.BUSY;
    return busy ? new StoreException(Failure.BUSY) : StorageFailures.outOfReach();
  }

  private void located() {
    if (locating) {
      next();
    }
  }

  /** A search reserves memory once, for all of its ways. */
  private boolean takeMemoryNow(long bytes) {
    if (bytes > 0 && !hasMemory && resources.decoding().reserveNow(bytes)) {
      holdMemory(bytes);
    }
    return bytes == 0 || hasMemory;
  }

  private void granted(long bytes, @Nullable Throwable refused) {
    if (refused == null) {
      holdMemory(bytes);
      next();
    } else {
      fail(StorageFailures.of(refused));
    }
  }

  private void holdMemory(long bytes) {
    hasMemory = true;
    // On another thread, since the next search may end at once, and wake the next in turn.
    result.whenCompleteAsync(
        (found, failed) -> resources.decoding().release(bytes), resources.coder());
  }

  private void follow(Way way) {
    current = way;
    long begun = resources.nanoTime().getAsLong();
    var cells = new LinkedHashMap<Way.Cell, CompletableFuture<byte[]>>();
    way.cells().forEach(cell -> cells.put(cell, reads.computeIfAbsent(cell, this::read)));
    cells.forEach(
        (cell, read) ->
            read.whenComplete(
                (bytes, failed) -> {
                  if (failed != null) {
                    serial.execute(() -> failed(way, cell, read, StageFailure.cause(failed)));
                  }
                }));
    var all = CompletableFuture.allOf(cells.values().toArray(CompletableFuture<?>[]::new));
    Runnable deliver =
        () -> deliver(way, cells.values().stream().map(read -> read.join()).toList());
    all.thenRunAsync(deliver, way.decodes() ? resources.coder() : Runnable::run);
    long slowNanos =
        way.sources().stream()
            .mapToLong(source -> parts.times().slowNanos(source.node()))
            .min()
            .orElseThrow();
    // A second way gets the usual time, or a busy search would soon try all ways at once.
    long nanos = slow.isEmpty() ? slowNanos : parts.times().slowNanos();
    resources.timer().unless(all, nanos, () -> serial.execute(() -> hedge(way, all, begun)));
  }

  private CompletableFuture<byte[]> read(Way.Cell cell) {
    var node = cell.source().node();
    var piece = cell.source().piece();
    boolean isShard = piece instanceof PieceId.Shard;
    var into = new ReadTarget(cell.length(), () -> resources.buffers().take(cell.length()));
    long begun = resources.nanoTime().getAsLong();
    return StageFailure.attempt(
            () ->
                retried || (isShard && doubts.checked())
                    ? parts.pieces().readChecked(node, piece.text(), cell.index())
                    : whereabouts.read(cell.source(), cell.index(), into))
        .thenApply(
            bytes -> {
              parts.times().record(node, resources.nanoTime().getAsLong() - begun);
              if (isShard && bytes.length != cell.length()) {
                throw new ChunkStoreException(
                    ChunkStoreException.Kind.DAMAGED, "a cell of the wrong length");
              }
              return bytes;
            })
        .toCompletableFuture();
  }

  private void failed(Way way, Way.Cell cell, CompletableFuture<byte[]> read, Throwable cause) {
    if (reads.remove(cell, read)) {
      note(cell.source(), cause);
    }
    if (isCurrent(way)) {
      next();
    }
  }

  @SuppressWarnings("ReferenceEquality") // an equal way may be followed again
  private boolean isCurrent(Way way) {
    return way == current;
  }

  private void note(PlacedPiece source, Throwable cause) {
    if (Pieces.isGone(cause) && !Pieces.isDamaged(cause)) {
      whereabouts.forget(source);
      confirmedOnly |= source.piece() instanceof PieceId.Shard;
      if (whereabouts.planned().contains(source)) {
        suspects.missing(source);
      }
      return;
    }
    excluded.add(source);
    whereabouts.avoid(source);
    if (Pieces.isDamaged(cause)) {
      suspects.damaged(source);
    } else {
      unreached.add(cause);
    }
  }

  private void whenSlow(CompletableFuture<?> end, Runnable task) {
    resources.timer().unless(end, parts.times().slowNanos(), () -> serial.execute(task));
  }

  /** Starts a way without the slow pieces, and if possible without the rest of their nodes. */
  private void hedge(Way way, CompletableFuture<?> all, long begun) {
    if (result.isDone() || all.isDone() || !isCurrent(way)) {
      return;
    }
    for (var cell : way.cells()) {
      var read = reads.get(cell);
      if (read != null && !read.isDone() && slow.add(cell.source())) {
        // A read that hangs would never tell its time.
        var node = cell.source().node();
        resources.timer().unless(read, parts.times().lateNanos(), () -> parts.times().late(node));
      }
    }
    var other =
        way(source -> slow.stream().anyMatch(one -> one.isOn(source.node())))
            .or(() -> way(slow::contains));
    if (other.isEmpty() || !startBeside(other.get(), all, begun)) {
      whenSlow(all, () -> hedge(way, all, begun));
    }
  }

  /** Follows a second way, if the budgets of reads and of memory allow it. */
  private boolean startBeside(Way second, CompletableFuture<?> first, long begun) {
    int cells = (int) second.cells().stream().filter(cell -> !reads.containsKey(cell)).count();
    if (!parts.times().mayHedge(cells)) {
      return false;
    }
    if (!takeMemoryNow(second.extraBytes())) {
      parts.times().refund(cells);
      return false;
    }
    var late = List.copyOf(slow);
    whereabouts.seemSlow(late);
    var _ = result.thenRun(() -> judge(first, begun, late, cells));
    follow(second);
    return true;
  }

  /**
   * A second way was needed only if it has halved the wait. On busy nodes it often wins by chance,
   * and then the first way ends soon after it.
   */
  private void judge(CompletableFuture<?> first, long begun, List<PlacedPiece> late, int cells) {
    var needed = new CompletableFuture<Boolean>();
    var _ = first.whenComplete((_, failed) -> needed.complete(failed != null));
    long waited = resources.nanoTime().getAsLong() - begun;
    resources.timer().unless(needed, waited, () -> needed.complete(true));
    var _ =
        needed.thenAccept(
            wasNeeded -> {
              if (wasNeeded) {
                parts.times().refund(cells);
              } else {
                whereabouts.keptUp(late);
              }
            });
  }

  /** On any thread. A way that loses may see its cells used again, but nobody gets its chunks. */
  private void deliver(Way way, List<byte[]> cells) {
    try {
      if (result.isDone()) {
        return;
      }
      var chunks = way.chunks(cells, resources.buffers());
      if (way instanceof ShardWay && way.decodes()) {
        resources.counts().decodings.increment();
      }
      var spent = cells.stream().filter(cell -> !chunks.contains(cell)).toList();
      if (result.complete(new Found(way, chunks))) {
        spent.forEach(resources.buffers()::give);
        serial.execute(() -> reuseCellsBeside(way));
      }
    } catch (RuntimeException failed) {
      fail(StorageFailures.of(failed));
    }
  }

  /** Returns the arrays of the ways that have lost to the pool, each when its read has ended. */
  private void reuseCellsBeside(Way winner) {
    winner.cells().forEach(reads::remove);
    reads.values().forEach(read -> read.thenAccept(resources.buffers()::give));
  }

  private void fail(StoreException error) {
    result.completeExceptionally(error);
  }
}
