package coffer.node.storage.drive;

import java.time.Duration;
import java.time.Instant;

/**
 * The progress of a drain: how many pieces are left, and when that number last fell. A drain is not
 * stuck just because no drive can take its pieces, since the repair may convert their blobs to a
 * narrower code and then delete them. Pure.
 */
record DrainProgress(long pieces, Instant movedAt) {
  /**
   * The time without progress after which a drain counts as stalled. It is longer than the repair
   * waits before it deletes the old pieces of a converted blob.
   */
  static final Duration PATIENCE = Duration.ofMinutes(5);

  static final DrainProgress NONE = new DrainProgress(0, Instant.MIN);

  DrainProgress with(long piecesNow, Instant now) {
    return new DrainProgress(piecesNow, piecesNow < pieces ? now : movedAt);
  }

  /**
   * @param since when the drain began, or went on after a start or a fault
   */
  boolean hasStalled(Instant since, Instant now) {
    var limit = now.minus(PATIENCE);
    return since.isBefore(limit) && movedAt.isBefore(limit);
  }
}
