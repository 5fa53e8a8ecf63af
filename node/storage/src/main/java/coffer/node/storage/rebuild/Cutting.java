package coffer.node.storage.rebuild;

import coffer.node.peer.placement.Code;
import coffer.node.storage.ShardSums;
import coffer.node.storage.erasure.Stripes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Shards from the chunks of a blob, for a conversion. All shards are computed, since each footer
 * has the sums of all, and the parity is proved.
 */
final class Cutting implements Recipe {
  private final BlobChunks blob;
  private final Stripes stripes;
  private final Code code;
  private final List<Integer> numbers;
  private final Optional<ShardSums> known;
  private final Executor encoders;
  private final ChunkCheck check;
  private final List<ShardSums.Sum> sums;

  /**
   * @param known the sums of the shards that exist already
   */
  Cutting(
      BlobChunks blob,
      Stripes stripes,
      List<Integer> numbers,
      Optional<ShardSums> known,
      Executor encoders) {
    this.blob = blob;
    this.stripes = stripes;
    this.numbers = numbers;
    this.known = known;
    this.encoders = encoders;
    code = stripes.code();
    check = blob.check();
    sums = Stream.generate(ShardSums.Sum::new).limit(code.width()).toList();
  }

  @Override
  public int steps() {
    return stripes.count();
  }

  @Override
  public long pieceBytes() {
    return stripes.shardBytes();
  }

  @Override
  public int cellsInMemory() {
    return 2 * code.width();
  }

  @Override
  public CompletionStage<Step> read(int stripe) {
    int first = stripe * code.data();
    var chunks =
        IntStream.range(first, Math.min(first + code.data(), stripes.chunks()))
            .mapToObj(number -> blob.chunk(number).toCompletableFuture())
            .toList();
    return CompletableFuture.allOf(chunks.toArray(CompletableFuture<?>[]::new))
        .thenApplyAsync(
            all -> encode(stripe, chunks.stream().map(CompletableFuture::join).toList()), encoders);
  }

  private Step encode(int stripe, List<byte[]> chunks) {
    int length = stripes.cellBytes(stripe);
    var cells = stripes.encode(stripe, chunks, byte[]::new);
    ParityProof.require(code, cells, length);
    var cellSums = Stream.of(cells).mapToInt(cell -> ShardSums.Sum.ofCell(cell, length)).toArray();
    return new Step(
        numbers.stream().map(number -> cells[number]).toArray(byte[][]::new),
        length,
        () -> {
          chunks.forEach(check::add);
          IntStream.range(0, cellSums.length).forEach(at -> sums.get(at).add(cellSums[at]));
        });
  }

  @Override
  public Optional<ShardSums> verify() {
    check.finish();
    var computed =
        new ShardSums(stripes.blobBytes(), sums.stream().mapToInt(ShardSums.Sum::value).toArray());
    if (!known.orElse(computed).equals(computed)) {
      throw new WrongRebuildException(
          "the shards that exist have other checksums than the new ones");
    }
    return Optional.of(computed);
  }
}
