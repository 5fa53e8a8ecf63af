package coffer.node.storage.repair;

import coffer.node.peer.partition.Digest;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The missing pieces that cannot be built until a node or a drive returns, as a digest for each
 * partition. Comparisons pass over them, and so cost next to nothing while that lasts. For one
 * thread.
 */
final class WaitingPieces {
  private final Map<Integer, Digest> partitions = new HashMap<>();

  /** The drives when the pieces were found to wait; empty if these have changed in between. */
  private Optional<DriveCounts> drives = Optional.empty();

  void add(PieceId piece, DriveCounts then) {
    drives = isEmpty() ? Optional.of(then) : drives.filter(then::equals);
    partitions.merge(Partitions.of(piece.blobId()), Digest.of(piece.text()), Digest::plus);
  }

  Digest in(int partition) {
    return partitions.getOrDefault(partition, Digest.EMPTY);
  }

  boolean isEmpty() {
    return partitions.isEmpty();
  }

  long count() {
    return partitions.values().stream().mapToLong(Digest::count).sum();
  }

  /**
   * Whether the drives are as they were when the pieces were found to wait, so that none can be
   * built yet.
   */
  boolean holdsFor(DriveCounts now) {
    return drives.equals(Optional.of(now));
  }

  void forget(int partition) {
    partitions.remove(partition);
  }

  void forget() {
    partitions.clear();
  }
}
