package coffer.node.storage.write;

import coffer.node.storage.erasure.ReedSolomon;
import coffer.node.storage.erasure.Stripes;
import coffer.node.storage.piece.PieceWriter;
import coffer.node.storage.piece.PlacedPiece;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/** The chunks of a coded blob that lost its quorum, from k of its shards, a stripe at a time. */
final class ShardRemains implements BlobRemains {
  private final Stripes stripes;
  private final Map<PlacedPiece, PieceWriter> shards;
  private final List<byte[]> rest;
  private final Executor coder;
  private final Set<Integer> unreadable = ConcurrentHashMap.newKeySet();

  /**
   * @param stripes those that are in the shards
   * @param shards the finished ones, which may become more
   * @param rest the chunks after those stripes
   */
  ShardRemains(
      Stripes stripes, Map<PlacedPiece, PieceWriter> shards, List<byte[]> rest, Executor coder) {
    this.stripes = stripes;
    this.shards = shards;
    this.rest = rest;
    this.coder = coder;
  }

  @Override
  public CompletionStage<List<byte[]>> read(int chunk) {
    if (chunk == stripes.chunks()) {
      return CompletableFuture.completedFuture(rest);
    }
    var code = stripes.code();
    var sources =
        shards.entrySet().stream()
            .map(shard -> Map.entry(shard.getKey().piece().number(), shard.getValue()))
            .filter(shard -> !unreadable.contains(shard.getKey()))
            .sorted(Map.Entry.comparingByKey())
            .limit(code.data())
            .toList();
    if (sources.size() < code.data()) {
      return CompletableFuture.failedFuture(new StoreException(Failure.UNAVAILABLE));
    }
    var cells = new byte[code.width()][];
    var reads =
        sources.stream()
            .map(shard -> read(shard.getKey(), shard.getValue(), stripes.stripeOf(chunk), cells))
            .toArray(CompletableFuture<?>[]::new);
    var numbers = sources.stream().map(Map.Entry::getKey).toList();
    return CompletableFuture.allOf(reads)
        .thenComposeAsync(
            _ ->
                numbers.stream().anyMatch(unreadable::contains)
                    ? read(chunk)
                    : CompletableFuture.completedFuture(chunks(chunk, cells, numbers)),
            coder);
  }

  private CompletableFuture<Boolean> read(int number, PieceWriter from, int cell, byte[][] cells) {
    return StageFailure.attempt(() -> from.read(cell))
        .handle(
            (bytes, failed) -> {
              cells[number] = bytes;
              return failed != null && unreadable.add(number);
            })
        .toCompletableFuture();
  }

  private List<byte[]> chunks(int first, byte[][] cells, List<Integer> sources) {
    var code = stripes.code();
    var missing =
        IntStream.range(0, code.data()).boxed().filter(n -> !sources.contains(n)).toList();
    if (!missing.isEmpty()) {
      int length = stripes.cellBytes(stripes.stripeOf(first));
      ReedSolomon.decode(code, cells, sources, missing, length, byte[]::new);
    }
    return IntStream.range(first, Math.min(first + code.data(), stripes.chunks()))
        .mapToObj(chunk -> stripes.chunk(chunk, cells, _ -> true, byte[]::new))
        .toList();
  }
}
