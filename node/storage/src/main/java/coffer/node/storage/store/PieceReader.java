package coffer.node.storage.store;

import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.StoredRange;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.erasure.CodingResources;
import coffer.node.storage.erasure.Stripes;
import coffer.node.storage.piece.Pieces;
import coffer.node.storage.piece.PlacedPiece;
import coffer.stage.StageFailure;
import coffer.stage.Timeline;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * The reader of a blob, which keeps a download going although pieces are missing, slow or wrong.
 * The package's description has its invariants.
 *
 * <p>A {@link ChunkSearch} gets each chunk from the cheapest pieces that answer. If the chunk then
 * fails its authentication tag, {@link Doubts} chooses other pieces for the next search. Once a tag
 * holds, {@link Suspects} reports the pieces that failed to the repair. Chunks that one search
 * finds together wait here until they are asked for, and so do those that are read ahead for a
 * client that is faster than the other nodes.
 */
final class PieceReader implements BlobReader {
  /** How long a chunk waits for its download, which may have been cancelled. */
  static final Duration AHEAD_MAX = Duration.ofSeconds(5);

  /** Chunks that are read ahead of the last one that was asked for. */
  static final int WINDOW = 6;

  /** A client that needs longer for a chunk gains nothing by them. */
  static final Duration CHUNK_TIME_MAX = Duration.ofMillis(250);

  private static final int CHUNK = BlobStore.CHUNK_BYTES;

  private final Parts parts;
  private final Whereabouts whereabouts;
  private final Suspects suspects;
  private final long blobBytes;
  private final Map<Integer, Ahead> ahead = new ConcurrentHashMap<>();
  private volatile long askedAt;
  private volatile boolean fast = true;
  private volatile boolean distrustsParity;

  /** Whether the download has had to wait for another node. */
  private volatile boolean waited;

  /** What the readers of all blobs share. */
  record Parts(
      LocalBlobs local,
      Pieces pieces,
      ClusterView view,
      Suspects.Reports reports,
      ReadTimes times,
      CodingResources resources) {
    /** The parts for the current thread's request. */
    Parts ofRequest() {
      var timed = Timeline.scope();
      return timed == null
          ? this
          : new Parts(local, pieces.within(timed), view, reports, times, resources);
    }
  }

  /**
   * @param reading empty if the search did not get this far
   * @param gone completes when its memory is free
   */
  private record Ahead(CompletionStage<Optional<Reading>> reading, CompletableFuture<Void> gone) {}

  PieceReader(Parts parts, Scope scope, String blobId, long blobBytes) {
    this.parts = parts;
    this.blobBytes = blobBytes;
    whereabouts = new Whereabouts(parts.pieces, parts.view, scope, blobId, blobBytes);
    suspects = new Suspects(parts.reports);
    askedAt = parts.resources.nanoTime().getAsLong();
  }

  @Override
  public CompletionStage<Reading> read(int chunk, StoredRange wanted) {
    long before = askedAt;
    askedAt = parts.resources.nanoTime().getAsLong();
    fast = askedAt - before < CHUNK_TIME_MAX.toNanos();
    var reading = take(chunk, wanted);
    if (chunk < wanted.lastChunk() && fast) {
      if (!waited && !reading.toCompletableFuture().isDone() && whereabouts.needsOtherNodes()) {
        waited = true;
      }
      if (waited) {
        readAhead(wanted, chunk + 1, chunk + WINDOW);
      }
    }
    return reading;
  }

  @Override
  public CompletionStage<byte[]> readRange(StoredRange range) {
    return new RangeReads(parts, whereabouts).read(range);
  }

  @Override
  public void expect(StoredRange wanted) {
    if (whereabouts.needsOtherNodes()) {
      waited = true;
      readAhead(wanted, wanted.firstChunk(), wanted.firstChunk() + WINDOW / 2);
    }
  }

  /** Leaves half of the memory to decodings, which would otherwise read their cells k times. */
  private void readAhead(StoredRange wanted, int first, int last) {
    var memory = parts.resources.ahead();
    for (int chunk = first;
        chunk <= Math.min(last, wanted.lastChunk()) && memory.isHalfFree();
        chunk++) {
      if (!ahead.containsKey(chunk) && !fetch(wanted.within(chunk, wanted.lastChunk()))) {
        return;
      }
    }
  }

  /** Starts to read the first chunks of a range, unless they need a decoding or lack memory. */
  private boolean fetch(StoredRange rest) {
    var way = plan(rest).filter(found -> found instanceof LocalParityWay || !found.decodes());
    if (way.isEmpty() || !reserve(way.get().lastChunk() - rest.firstChunk() + 1)) {
      return false;
    }
    var range = rest.within(rest.firstChunk(), way.get().lastChunk());
    var search = search(range, Doubts.NONE).start(way.get());
    IntStream.rangeClosed(range.firstChunk(), range.lastChunk())
        .forEach(chunk -> keep(chunk, range, search));
    return true;
  }

  /**
   * A whole stripe at once is only for a client that takes it soon, and with memory to spare. It
   * may use more memory than reading ahead, which soon fills its own half on a busy node.
   */
  private Optional<Way> plan(StoredRange rest) {
    var resources = parts.resources;
    var byParity =
        fast
                && !distrustsParity
                && resources.ahead().isQuarterFree()
                && resources.decoding().isHalfFree()
            ? whereabouts.wayByLocalParity(rest)
            : Optional.<Way>empty();
    return byParity
        .filter(way -> resources.decodesFast().getAsBoolean() && !isUnderWay(rest, way))
        .or(() -> whereabouts.way(rest, _ -> false, false));
  }

  private boolean isUnderWay(StoredRange rest, Way way) {
    return IntStream.rangeClosed(rest.firstChunk(), way.lastChunk()).anyMatch(ahead::containsKey);
  }

  private CompletionStage<Reading> take(int chunk, StoredRange wanted) {
    var waiting = ahead.remove(chunk);
    if (waiting == null) {
      return readOn(chunk, wanted);
    }
    waiting.gone.complete(null);
    return waiting.reading.thenCompose(
        found ->
            found
                .map(CompletableFuture::completedStage)
                .orElseGet(() -> readAlone(wanted.within(chunk, chunk), Doubts.NONE)));
  }

  /** Reads a chunk, with those that come from the same cells if there is memory to keep them. */
  private CompletionStage<Reading> readOn(int chunk, StoredRange wanted) {
    var rest = wanted.within(chunk, wanted.lastChunk());
    var way = plan(rest);
    int last = way.map(Way::lastChunk).orElse(chunk);
    if (way.isEmpty() || !reserve(last - chunk)) {
      return readAlone(rest.within(chunk, chunk), Doubts.NONE);
    }
    var range = rest.within(chunk, last);
    var search = search(range, Doubts.NONE).start(way.get());
    for (int later = chunk + 1; later <= last; later++) {
      keep(later, range, search);
    }
    return search.thenApply(found -> reading(found, range, chunk, Doubts.NONE));
  }

  private boolean reserve(int chunks) {
    var memory = parts.resources.ahead();
    for (int got = 0; got < chunks; got++) {
      if (!memory.reserveNow(CHUNK)) {
        IntStream.range(0, got).forEach(_ -> memory.release(CHUNK));
        return false;
      }
    }
    return true;
  }

  private void keep(int chunk, StoredRange range, CompletionStage<ChunkSearch.Found> search) {
    var kept =
        new Ahead(
            search.handle(
                (found, failed) ->
                    failed == null && chunk <= found.way().lastChunk()
                        ? Optional.of(reading(found, range, chunk, Doubts.NONE))
                        : Optional.empty()),
            new CompletableFuture<>());
    kept.gone.thenRun(() -> parts.resources.ahead().release(CHUNK));
    var replaced = ahead.put(chunk, kept);
    if (replaced != null) {
      replaced.reading.thenRun(() -> replaced.gone.complete(null));
    }
    Runnable expire =
        () -> {
          ahead.remove(chunk, kept);
          kept.gone.complete(null);
        };
    kept.reading.thenRun(
        () -> parts.resources.timer().unless(kept.gone, AHEAD_MAX.toNanos(), expire));
  }

  private CompletionStage<Reading> readAlone(StoredRange range, Doubts doubts) {
    return search(range, doubts)
        .start()
        .thenApply(found -> reading(found, range, range.firstChunk(), doubts));
  }

  private ChunkSearch search(StoredRange range, Doubts doubts) {
    return new ChunkSearch(parts, whereabouts, suspects, range, doubts);
  }

  private Reading reading(ChunkSearch.Found found, StoredRange range, int chunk, Doubts doubts) {
    var bytes = found.chunks().get(chunk - range.firstChunk());
    var way = found.way();
    return new Reading() {
      @Override
      public byte[] bytes() {
        return bytes;
      }

      @Override
      public void proved() {
        if (!doubts.untried().isEmpty()) {
          blame(doubts.untried().getFirst());
        }
        suspects.proved(way);
      }

      @Override
      public CompletionStage<Reading> another() {
        if (way instanceof LocalParityWay) {
          distrustsParity = true;
          return check(way).thenCompose(_ -> readAlone(range.within(chunk, chunk), doubts));
        }
        var sources = way.sources();
        if (sources.size() == 1) {
          blame(sources.getFirst());
        }
        return doubts
            .after(sources)
            .map(more -> readAlone(range.within(chunk, chunk), more))
            .orElseGet(() -> CompletableFuture.failedStage(StorageFailures.lost()));
      }
    };
  }

  /** Blames this node's cells that fail their checksums; the download may never read them again. */
  private CompletionStage<Void> check(Way way) {
    return CompletableFuture.allOf(
        way.cells().stream()
            .filter(cell -> cell.source().isOn(parts.view.self()))
            .map(cell -> check(cell.source(), cell.index()).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletionStage<Void> check(PlacedPiece source, int cell) {
    return StageFailure.attempt(
            () -> parts.pieces.readChecked(source.node(), source.piece().text(), cell))
        .handle((_, failed) -> failed != null && Pieces.isDamaged(failed))
        .thenAccept(
            damaged -> {
              if (damaged) {
                blame(source);
              }
            });
  }

  private void blame(PlacedPiece source) {
    whereabouts.avoid(source);
    suspects.damaged(source);
  }

  /** Only from the planned piece: any other needs a lookup, which takes a thread. */
  @Override
  public int readCached(long from, byte[] into, int length) {
    if (!ahead.isEmpty()) {
      return 0;
    }
    var self = parts.view.self();
    for (var placed : whereabouts.planned()) {
      if (placed.isOn(self)) {
        int read =
            switch (placed.piece()) {
              case PieceId.Copy copy ->
                  parts.local.readCached(copy.text(), from, into, length) ? length : 0;
              // Packed, and cut within segments.
              case PieceId.Shard shard when PieceId.isSmall(shard.blobId()) -> 0;
              case PieceId.Shard shard -> readCached(shard, from, into, length);
            };
        if (read > 0) {
          return read;
        }
      }
    }
    return 0;
  }

  /** Up to the end of the cell, if it is one of this shard. */
  private int readCached(PieceId.Shard shard, long from, byte[] into, int length) {
    long stripeBytes = (long) shard.code().data() * CHUNK;
    int stripe = (int) (from / stripeBytes);
    int cell = Stripes.of(shard.blobId(), shard.code(), blobBytes).cellBytes(stripe);
    int inStripe = (int) (from % stripeBytes);
    if (inStripe / cell != shard.number()) {
      return 0;
    }
    int read = Math.min(length, cell - inStripe % cell);
    long inShard = (long) stripe * CHUNK + inStripe % cell;
    return parts.local.readCached(shard.text(), inShard, into, read) ? read : 0;
  }
}
