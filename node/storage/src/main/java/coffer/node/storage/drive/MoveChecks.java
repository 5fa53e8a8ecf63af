package coffer.node.storage.drive;

import coffer.node.peer.placement.PieceId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import coffer.node.storage.drive.OpenDrive.Manner;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The last checks before a piece moves to a drive, and before its duplicates are deleted. Nothing
 * blocks.
 */
final class MoveChecks {
  private final DriveGuard guard;
  private final Claims claims;
  private final Violations violations;

  MoveChecks(DriveGuard guard, Claims claims, Violations violations) {
    this.guard = guard;
    this.claims = claims;
    this.violations = violations;
  }

  /** Whether all moves have stopped, because of two histories or a violated invariant. */
  boolean areMovesStopped() {
    return guard.isFrozen()
        || violations.contains(Invariant.MOVE_KEEPS_SIBLINGS_APART)
        || violations.contains(Invariant.MOVE_KEEPS_PIECE);
  }

  /** Fails with CLOSED if {@link #areMovesStopped}. */
  void requireMovesAllowed() {
    if (areMovesStopped()) {
      throw new ChunkStoreException(Kind.CLOSED, "moves between drives are stopped");
    }
  }

  /**
   * Checks the drive that was chosen for a move.
   *
   * @param places the drive of each piece of the blob, according to the catalogues
   */
  void beforeMove(PieceId piece, OpenDrive target, Map<PieceId, OpenDrive> places) {
    places.forEach(
        (other, holder) -> {
          if (holder.drive.equals(target.drive)
              && (other.equals(piece) || other.isSiblingOf(piece))) {
            throw violations.report(
                Invariant.MOVE_KEEPS_SIBLINGS_APART,
                "piece %s would join %s on %s".formatted(piece.text(), other.text(), target.drive));
          }
        });
  }

  /**
   * Asks a drive for the piece that is to stay on it, and fails unless it is complete there. That
   * is no violation: the drive may have failed, or the blob was deleted meanwhile.
   */
  CompletableFuture<Void> confirmHeld(PieceId piece, OpenDrive kept) {
    return kept.call(Manner.WORK, piece.text(), on -> on.held(List.of(piece.text())))
        .thenAccept(
            chunks -> {
              if (chunks[0] == 0) {
                throw new ChunkStoreException(
                    Kind.CLOSED, kept.drive + " no longer has piece " + piece.text());
              }
            });
  }

  /** Fails unless a claimed piece may be deleted from these drives because it stays on another. */
  void beforeDeletion(Claims.Claim claim, OpenDrive kept, List<OpenDrive> others) {
    requireMovesAllowed();
    if (!kept.equals(kept.drive.open())) {
      throw new ChunkStoreException(Kind.CLOSED, kept.drive + " is out of service");
    }
    if (!claims.isHeldOn(claim, kept.drive)) {
      throw violations.report(
          Invariant.MOVE_KEEPS_PIECE,
          "piece %s has no open claim on %s".formatted(claim.piece.text(), kept.drive));
    }
    if (others.stream().anyMatch(other -> other.drive.equals(kept.drive))) {
      throw violations.report(
          Invariant.MOVE_KEEPS_PIECE,
          "piece %s would be deleted from %s, which is to keep it"
              .formatted(claim.piece.text(), kept.drive));
    }
  }
}
