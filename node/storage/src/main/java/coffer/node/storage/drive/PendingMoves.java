package coffer.node.storage.drive;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * The work that waits for the {@link Rebalancer}: a pass over all pieces, and single blobs that
 * cannot wait for it. Safe for use by several threads; nothing blocks.
 */
final class PendingMoves {
  private static final int URGENT_MAX = 4096;

  /** It starts as true, because a crash may have interrupted a move. */
  private volatile boolean passRequested = true;

  private final BlockingQueue<String> urgent = new ArrayBlockingQueue<>(URGENT_MAX);

  /** Notes that a piece may be on two drives, or share a drive with a sibling. */
  void requestPass() {
    passRequested = true;
  }

  boolean isPassRequested() {
    return passRequested;
  }

  /** Clears the request. One that arrives during the pass leads to another pass. */
  void passBegins() {
    passRequested = false;
  }

  /**
   * Notes that siblings of a blob may be separable now, because a deletion has freed a drive or a
   * failed move can be retried. A blob that does not fit into the queue is left to the pass.
   */
  void addUrgent(String blobId) {
    urgent.offer(blobId);
  }

  /**
   * Empties the queue. Unless a pass is requested, no siblings share a drive, and no blob is
   * returned.
   */
  SequencedSet<String> takeUrgent() {
    var blobs = new LinkedHashSet<String>();
    urgent.drainTo(blobs);
    return passRequested ? blobs : new LinkedHashSet<>();
  }
}
