package coffer.node.storage.drive;

import java.time.Duration;
import java.time.Instant;

/**
 * When a drive last lost a piece. Pieces that no drive can take may still go, as the repair
 * converts their blobs to a narrower code. Pure.
 */
record DrainProgress(long pieces, Instant movedAt) {
  /** Above the time for which the repair keeps the pieces that it has converted. */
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
