package coffer.node.storage.quarantine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The rule by which a node tells the remains of failed writes from writes in progress: {@link
 * BeforeStart} on a standalone node, {@link PastGrace} in a cluster. For the thread that sweeps.
 */
@FunctionalInterface
interface LeftBehind {
  /**
   * The blobs that no write can still commit. Asked once for each partition in a sweep.
   *
   * @param unnamed all blobs of the partition that are closed and that no row names
   */
  Set<String> among(int partition, List<String> unnamed);

  /**
   * After a sweep: the pause after which another may find more; empty if none will.
   *
   * @param skipped the blobs that it left out, since they were being written or moved
   */
  default Optional<Duration> again(List<String> skipped) {
    return Optional.empty();
  }

  /** The most pieces that this rule may have chosen from, by which a loss is judged. */
  default long piecesMax() {
    return Long.MAX_VALUE;
  }

  /** Notes that drives have come or gone. */
  default void drivesChanged() {}
}
