package coffer.node.storage.repair;

import coffer.node.peer.partition.Difference;
import coffer.node.peer.partition.Differences;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.placement.Partitions;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The choice of the partitions whose entries a comparison reads. A partition's digests in the list
 * and in the catalogue can differ although nothing needs repair. Garbage that was never fetched and
 * blobs in quarantine cause that for hours, so this class remembers the digest of such differences
 * and subtracts it. Writes in flight cause it for moments, so a routine comparison reads a whole
 * partition only if the previous comparison could not explain its difference either. For one
 * thread, except {@link #named}.
 */
final class Comparison {
  /** Further unnamed pieces that get a row are found by the next thorough comparison. */
  private static final int UNNAMED_MAX = 50_000;

  private final Map<Integer, Digest> idle = new HashMap<>();

  /** The blobs in {@link #idle} that no row named. The commit of one may still be on its way. */
  private final Set<String> unnamed = ConcurrentHashMap.newKeySet();

  /** The partitions in which such a blob has got its row. */
  private final Set<Integer> outdated = ConcurrentHashMap.newKeySet();

  private final BitSet unexplained = new BitSet();
  private final BitSet postponed = new BitSet();

  private final WaitingPieces waiting = new WaitingPieces();
  private final Predicate<Difference> needsNoWork;

  /**
   * @param needsNoWork tells the differences to pass over once they have been seen
   */
  Comparison(Predicate<Difference> needsNoWork) {
    this.needsNoWork = needsNoWork;
  }

  /** The missing pieces that it passes over. */
  WaitingPieces waiting() {
    return waiting;
  }

  /** Forgets which differences need no work, since their blobs' rows may have changed. */
  void forget() {
    idle.clear();
    unnamed.clear();
    waiting.forget();
  }

  /**
   * Notes that a row names the blob now. A piece of it that was passed over as unnamed may be
   * surplus from now on, and no digest shows that change.
   */
  void named(String blobId) {
    if (unnamed.remove(blobId)) {
      outdated.add(Partitions.of(blobId));
    }
  }

  /**
   * Number of pieces that are missing, as far as the digests show it. It may be too low, because
   * each surplus piece cancels out a missing one.
   */
  long missing(Differences found, int partition) {
    return Math.max(0, rest(found, partition).count());
  }

  /**
   * The differences in a partition that may need work.
   *
   * @param routine whether nothing is known to be missing
   */
  List<Difference> in(Differences found, int partition, boolean routine) {
    boolean again = unexplained.get(partition);
    unexplained.clear(partition);
    postponed.clear(partition);
    if (outdated.remove(partition)) {
      idle.remove(partition);
    }
    var rest = rest(found, partition);
    if (found.digest(partition).equals(Digest.EMPTY)) {
      idle.remove(partition);
      waiting.forget(partition);
      return List.of();
    }
    if (rest.equals(Digest.EMPTY)) {
      return List.of();
    }
    // A single differing piece can be read from the digest. If pieces of this partition are
    // waiting, an apparent extra piece may be one of them that has arrived, and only reading the
    // whole partition can tell.
    var single =
        found
            .single(partition, rest)
            .filter(
                one ->
                    (rest.count() > 0 && one.kind() == Difference.Kind.MISSING)
                        || waiting.in(partition).count() == 0);
    if (single.isPresent()) {
      return List.of(single.get());
    }
    unexplained.set(partition);
    if (routine && !again) {
      postponed.set(partition);
      return List.of();
    }
    var all = found.in(partition);
    for (var one : all) {
      if (one.kind() == Difference.Kind.UNNAMED && unnamed.size() < UNNAMED_MAX) {
        unnamed.add(one.blobId());
      }
    }
    waiting.forget(partition);
    idle.put(
        partition,
        all.stream()
            .filter(needsNoWork)
            .map(Difference::digest)
            .reduce(Digest.EMPTY, Digest::plus));
    return all;
  }

  /** Whether the blob's partition differs, and was left to the next comparison. */
  boolean isPostponed(String blobId) {
    return postponed.get(Partitions.of(blobId));
  }

  boolean anyPostponed() {
    return !postponed.isEmpty();
  }

  private Digest rest(Differences found, int partition) {
    return found
        .digest(partition)
        .minus(idle.getOrDefault(partition, Digest.EMPTY))
        .minus(waiting.in(partition));
  }
}
