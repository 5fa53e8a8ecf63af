package coffer.node.storage.store;

import coffer.node.storage.BlobStore;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.StoredRange;
import coffer.node.storage.erasure.ReedSolomon;
import coffer.node.storage.piece.PlacedPiece;
import coffer.stage.StageFailure;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The reads of less than a chunk, for clients that are too slow for whole ones. A code works on
 * each byte position by itself, so a part of a missing cell is decoded from the same part of k
 * others. There is no second attempt: after a failure the caller runs a {@link ChunkSearch}, and
 * later ranges use the pieces that it has found.
 */
record RangeReads(PieceReader.Parts parts, Whereabouts whereabouts) {
  /** A search can hedge against a node that hangs, but it reads much more, so it is not hurried. */
  static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** Reads a range within one chunk. */
  CompletionStage<byte[]> read(StoredRange range) {
    var bytes = StageFailure.attempt(() -> fromBestPieces(range)).toCompletableFuture();
    parts
        .resources()
        .timer()
        .unless(
            bytes,
            TIMEOUT.toNanos(),
            () -> bytes.completeExceptionally(StorageFailures.outOfReach()));
    return bytes;
  }

  private CompletableFuture<byte[]> fromBestPieces(StoredRange range) {
    var way = whereabouts.way(range, _ -> false, false).orElseThrow(StorageFailures::outOfReach);
    if (!(way instanceof ShardWay shards)) {
      return fromPiece(way.sources().getFirst(), range);
    }
    var stripes = shards.stripes();
    int stripe = stripes.stripeOf(range.firstChunk());
    int cellBytes = stripes.cellBytes(stripe);
    long cellOffset = (long) stripe * BlobStore.CHUNK_BYTES;
    long inCell = (range.from() - cellOffset * stripes.code().data()) % cellBytes;
    long cellEnd = range.from() - inCell + cellBytes;
    if (cellEnd < range.to()) {
      return fromBestPieces(new StoredRange(range.from(), cellEnd))
          .thenCombine(
              fromBestPieces(new StoredRange(cellEnd, range.to())),
              (first, rest) -> ByteBuffer.allocate(range.length()).put(first).put(rest).array());
    }
    var inShard = new StoredRange(cellOffset + inCell, cellOffset + inCell + range.length());
    return shards.decodes()
        ? decodeInTurn(shards, inShard)
        : fromPiece(shards.sources().getFirst(), inShard);
  }

  private CompletableFuture<byte[]> decodeInTurn(ShardWay way, StoredRange inShard) {
    var memory = parts.resources().decoding();
    long bytes = (long) way.sources().size() * inShard.length();
    return memory
        .reserve(bytes)
        .thenCompose(
            _ ->
                StageFailure.attempt(() -> decode(way, inShard))
                    .whenCompleteAsync((_, _) -> memory.release(bytes), parts.resources().coder()));
  }

  private CompletableFuture<byte[]> decode(ShardWay way, StoredRange inShard) {
    var code = way.stripes().code();
    var cells = new byte[code.width()][];
    var numbers = way.sources().stream().map(source -> source.piece().number()).toList();
    var reads =
        way.sources().stream()
            .map(
                source ->
                    fromPiece(source, inShard)
                        .thenAccept(bytes -> cells[source.piece().number()] = bytes));
    return CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new))
        .thenApplyAsync(
            _ -> {
              ReedSolomon.decode(
                  code, cells, numbers, way.missing(), inShard.length(), byte[]::new);
              return cells[way.missing().getFirst()];
            },
            parts.resources().coder());
  }

  private CompletableFuture<byte[]> fromPiece(PlacedPiece source, StoredRange inPiece) {
    return parts
        .pieces()
        .readRange(source.node(), source.piece().text(), inPiece)
        .thenApply(
            bytes -> {
              if (bytes.length != inPiece.length()) {
                throw new ChunkStoreException(
                    ChunkStoreException.Kind.DAMAGED, "a range of the wrong length");
              }
              return bytes;
            })
        .toCompletableFuture();
  }
}
