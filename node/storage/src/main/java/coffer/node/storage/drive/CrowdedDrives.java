package coffer.node.storage.drive;

import coffer.node.peer.placement.PieceId;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The drives that hold several sibling pieces, so that their loss costs a blob more than one piece.
 * Writes and the passes of the {@link Rebalancer} report them. An entry is removed when its pieces
 * are on different drives, or when a whole pass has not reported it again. Safe for use by several
 * threads.
 */
final class CrowdedDrives {
  /**
   * The most blobs with an entry of their own. All further blobs share one entry, which is removed
   * only when a whole pass has not added to it.
   */
  static final int BLOBS_MAX = 1024;

  private static final String FURTHER_BLOBS = "";

  /** By blob id, and then by drive id, the number of siblings. */
  @GuardedBy("this")
  private final Map<String, Map<String, Integer>> siblings = new HashMap<>();

  @GuardedBy("this")
  private final Set<String> unconfirmed = new HashSet<>();

  /** Replaces what is known of a blob, given the id of the drive of each of its pieces. */
  synchronized void update(String blobId, Map<PieceId, String> drives) {
    siblings.remove(blobId);
    drives.forEach(
        (piece, drive) -> {
          long others =
              drives.entrySet().stream()
                  .filter(other -> other.getValue().equals(drive))
                  .filter(other -> other.getKey().isSiblingOf(piece))
                  .count();
          add(blobId, drive, (int) others + 1);
        });
  }

  /** Notes that a drive has so many siblings of a blob. */
  synchronized void add(String blobId, String drive, int pieces) {
    if (pieces > 1) {
      var key = siblings.size() < BLOBS_MAX ? blobId : FURTHER_BLOBS;
      siblings.computeIfAbsent(key, _ -> new HashMap<>()).merge(drive, pieces, Math::max);
      unconfirmed.remove(key);
    }
  }

  synchronized void passBegins() {
    unconfirmed.clear();
    unconfirmed.addAll(siblings.keySet());
  }

  synchronized void passEnded() {
    siblings.keySet().removeAll(unconfirmed);
  }

  /** By drive id, the most siblings that it holds; only for drives with more than one. */
  synchronized Map<String, Integer> mostByDrive() {
    var most = new HashMap<String, Integer>();
    for (var blob : siblings.values()) {
      blob.forEach((drive, pieces) -> most.merge(drive, pieces, Math::max));
    }
    return most;
  }
}
