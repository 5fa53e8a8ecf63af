package coffer.node.storage.catalogue;

import coffer.node.peer.partition.Catalogue.Totals;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.placement.Partitions;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The sums of entries by partition. Not thread-safe, except for {@link #totals}. */
public final class Tally {
  private final Sum[] sums = new Sum[Partitions.COUNT];
  private volatile Totals totals = new Totals(0, 0);

  public Tally() {
    Arrays.fill(sums, Sum.ZERO);
  }

  /** Counts one entry in place of another; null stands for none. */
  public void replace(@Nullable Entry before, @Nullable Entry after) {
    if (before != null) {
      add(before.partition(), Sum.of(before).negated());
    }
    if (after != null) {
      add(after.partition(), Sum.of(after));
    }
  }

  void add(int partition, Sum more) {
    sums[partition] = sums[partition].plus(more);
    var before = totals;
    totals =
        new Totals(
            before.blobs() + more.digest().count(), before.storedBytes() + more.storedBytes());
  }

  Sum of(int partition) {
    return sums[partition];
  }

  public List<Digest> digests() {
    return Arrays.stream(sums).map(Sum::digest).toList();
  }

  public Totals totals() {
    return totals;
  }
}
