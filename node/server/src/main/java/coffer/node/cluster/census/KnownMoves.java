package coffer.node.cluster.census;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The partitions in which earlier counts have found nothing worse than moving blobs. A conversion
 * takes days, and once a partition has both forms, digests no longer tell which blob has which. But
 * new blobs fill their slots, so a result holds until a node's difference from its share changes.
 * For one thread.
 */
final class KnownMoves {
  private final Map<Integer, Known> partitions = new HashMap<>();
  private Optional<BlobCensus.Basis> basis = Optional.empty();

  private record Known(long mark, CensusTally tally) {}

  /** Forgets what was counted on another basis. */
  void begin(BlobCensus.Basis now) {
    if (!basis.equals(Optional.of(now))) {
      partitions.clear();
      basis = Optional.of(now);
    }
  }

  /**
   * @param mark see {@link Agreements#mark}
   */
  Optional<CensusTally> of(int partition, OptionalLong mark) {
    return Optional.ofNullable(partitions.get(partition))
        .filter(known -> mark.equals(OptionalLong.of(known.mark)))
        .map(Known::tally);
  }

  /** Anything worse may be a write in flight, which leaves no trace in the mark. */
  void note(int partition, OptionalLong mark, CensusTally tally) {
    if (mark.isPresent() && tally.isOnlyMoving()) {
      partitions.put(partition, new Known(mark.getAsLong(), tally));
    } else {
      partitions.remove(partition);
    }
  }
}
