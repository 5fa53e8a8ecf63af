package coffer.node.storage.rebuild;

import coffer.node.storage.ShardSums;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Shards from those of their own code: the same ones, or any k. They must have the known sums. */
final class Decoding implements Recipe {
  private final ShardCells shards;
  private final List<Integer> numbers;
  private final List<ShardSums.Sum> sums;

  Decoding(ShardCells shards, List<Integer> numbers) {
    this.shards = shards;
    this.numbers = numbers;
    sums = Stream.generate(ShardSums.Sum::new).limit(numbers.size()).toList();
  }

  @Override
  public int steps() {
    return shards.stripes().count();
  }

  @Override
  public long pieceBytes() {
    return shards.stripes().shardBytes();
  }

  @Override
  public int cellsInMemory() {
    return numbers.size() + (shards.hasAll(numbers) ? 0 : shards.stripes().code().data());
  }

  @Override
  public CompletionStage<Step> read(int step) {
    int length = shards.stripes().cellBytes(step);
    return shards
        .cells(step, numbers)
        .thenApply(cells -> new Step(cells, length, () -> count(cells, length)));
  }

  private void count(byte[][] cells, int length) {
    for (int at = 0; at < cells.length; at++) {
      sums.get(at).add(cells[at], length);
    }
  }

  @Override
  public Optional<ShardSums> verify() {
    for (int at = 0; at < numbers.size(); at++) {
      if (sums.get(at).value() != shards.sums().sums()[numbers.get(at)]) {
        throw new WrongRebuildException("a rebuilt shard does not have its checksum");
      }
    }
    return Optional.of(shards.sums());
  }
}
