package coffer.node.storage.rebuild;

import coffer.node.storage.ShardSums;
import coffer.node.storage.erasure.Stripes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The check of a blob's chunks against the sums of its data shards. For one thread at a time. */
public final class ChunkCheck {
  private final List<DataSums> codes;
  private final Predicate<ShardCells> used;
  private int next;

  ChunkCheck(List<ShardCells> codes, Predicate<ShardCells> used) {
    this.codes = codes.stream().map(DataSums::new).toList();
    this.used = used;
  }

  /** Takes the next chunk, from the first on. */
  public void add(byte[] chunk) {
    codes.forEach(code -> code.add(next, chunk));
    next++;
  }

  /** Throws {@link WrongRebuildException} unless the chunks were all, and right. */
  public void finish() {
    if (codes.stream().anyMatch(code -> used.test(code.shards) && !code.match())) {
      throw new WrongRebuildException("the decoded chunks do not have the checksums of the shards");
    }
  }

  private static final class DataSums {
    private final ShardCells shards;
    private final Stripes stripes;
    private final List<ShardSums.Sum> sums;

    /** Its cells are cut in another way, which takes all of its chunks. */
    private final List<byte[]> lastStripe = new ArrayList<>();

    DataSums(ShardCells shards) {
      this.shards = shards;
      stripes = shards.stripes();
      sums = Stream.generate(ShardSums.Sum::new).limit(stripes.code().data()).toList();
    }

    void add(int number, byte[] chunk) {
      int stripe = stripes.stripeOf(number);
      if (stripe + 1 < stripes.count()) {
        sums.get(number % sums.size()).add(chunk, chunk.length);
        return;
      }
      lastStripe.add(chunk);
      if (number + 1 == stripes.chunks()) {
        var cells = stripes.cells(stripe, lastStripe);
        for (int shard = 0; shard < cells.length; shard++) {
          sums.get(shard).add(cells[shard], stripes.cellBytes(stripe));
        }
      }
    }

    boolean match() {
      return IntStream.range(0, sums.size())
          .allMatch(shard -> sums.get(shard).value() == shards.sums().sums()[shard]);
    }
  }
}
