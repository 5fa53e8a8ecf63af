package coffer.node.storage.drive;

import coffer.node.peer.placement.PieceId;
import coffer.node.storage.disk.LocalBlobs;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The record of the pieces that are being written or moved, and of the drives that recent pieces
 * went to. It allows each piece one writer at a time, and keeps siblings that are written at the
 * same time off the same drive. Since it knows all pieces of a new blob, an upload need not ask
 * every drive for siblings. Safe for use by several threads; nothing blocks.
 */
final class Claims {
  /**
   * The number of recent blobs whose claims are remembered. Siblings usually arrive within moments
   * of each other. For a piece that arrives after its blob was forgotten, the drives are asked.
   */
  static final int BLOBS_KEPT = 8192;

  private static final long OPEN = Long.MAX_VALUE;

  /** The right to change where a piece is. */
  static final class Claim {
    final PieceId piece;

    /** Whether the piece is new, and all its siblings are known here. */
    final boolean isFresh;

    private final long openedAt;
    private long endedAt = OPEN;
    private @Nullable Drive drive;
    private volatile boolean deleted;
    private volatile boolean blobDeleted;

    private Claim(PieceId piece, boolean isFresh, long openedAt) {
      this.piece = piece;
      this.isFresh = isFresh;
      this.openedAt = openedAt;
    }

    /** Whether the deletion of the piece was requested after this claim was opened. */
    boolean isDeleted() {
      return deleted;
    }

    /** Whether the deletion of the whole blob was requested after this claim was opened. */
    boolean isBlobDeleted() {
      return blobDeleted;
    }
  }

  /**
   * @param isComplete whether every piece of the blob that was ever written here has a claim in it
   */
  private record Blob(boolean isComplete, List<Claim> claims) {}

  @GuardedBy("this")
  private final Map<String, Blob> busy = new HashMap<>();

  @GuardedBy("this")
  private final LinkedHashMap<String, Blob> recent = new LinkedHashMap<>();

  @GuardedBy("this")
  private long step;

  /**
   * The time, in ms since 1970, after which the claims are complete. If a blob's id is newer, every
   * piece of it on this node has a claim. An older blob may have pieces that only the drives know
   * of.
   */
  @GuardedBy("this")
  private long horizon;

  Claims(long horizon) {
    this.horizon = horizon;
  }

  synchronized void forgetUntil(long millis) {
    horizon = Math.max(horizon, millis);
  }

  /** Claims a piece; returns empty while another writer has a claim on it. */
  synchronized Optional<Claim> open(PieceId piece) {
    var blob = busy.computeIfAbsent(piece.blobId(), this::recall);
    boolean isNew = true;
    for (var other : blob.claims()) {
      if (other.piece.equals(piece)) {
        if (other.endedAt == OPEN) {
          return Optional.empty();
        }
        isNew = false;
      }
    }
    var claim = new Claim(piece, isNew && blob.isComplete(), ++step);
    blob.claims().add(claim);
    return Optional.of(claim);
  }

  private synchronized Blob recall(String blobId) {
    var known = recent.remove(blobId);
    return known != null
        ? known
        : new Blob(LocalBlobs.millisOf(blobId) > horizon, new ArrayList<>());
  }

  /**
   * Gives the claim the first drive that takes pieces and has no sibling's claim.
   *
   * @param lookedUp whether the candidates are known to have had no sibling when the claim was
   *     opened
   * @param surplus siblings that are about to be deleted, and so do not rule out their drives
   */
  synchronized Optional<OpenDrive> take(
      Claim claim, List<OpenDrive> candidates, boolean lookedUp, Set<String> surplus) {
    var barred = barred(claim.piece, lookedUp ? claim.openedAt : 0, surplus);
    for (var candidate : candidates) {
      if (candidate.drive.takesPieces() && !barred.contains(candidate.drive)) {
        claim.drive = candidate.drive;
        return Optional.of(candidate);
      }
    }
    return Optional.empty();
  }

  /** Gives the claim the drive that has its piece already. */
  synchronized void stay(Claim claim, OpenDrive holder) {
    claim.drive = holder.drive;
  }

  /** The drives to which siblings are being written. */
  synchronized Set<Drive> writingSiblings(PieceId piece, Set<String> surplus) {
    return barred(piece, OPEN - 1, surplus);
  }

  private synchronized Set<Drive> barred(PieceId piece, long endedAfter, Set<String> surplus) {
    var drives = new HashSet<Drive>();
    for (var other : claimsOf(piece.blobId())) {
      if (other.drive != null
          && other.endedAt > endedAfter
          && other.piece.isSiblingOf(piece)
          && !surplus.contains(other.piece.text())) {
        drives.add(other.drive);
      }
    }
    return drives;
  }

  private synchronized List<Claim> claimsOf(String blobId) {
    var blob = busy.get(blobId);
    return blob == null ? List.of() : blob.claims();
  }

  /**
   * Ends a claim; only the first call counts.
   *
   * @param stored whether its drive may have the piece now
   */
  synchronized void end(Claim claim, boolean stored) {
    var blobId = claim.piece.blobId();
    var blob = busy.get(blobId);
    if (claim.endedAt != OPEN || blob == null) {
      return;
    }
    claim.endedAt = ++step;
    blob.claims()
        .removeIf(other -> other.piece.equals(claim.piece) && other.equals(claim) != stored);
    if (blob.claims().stream().noneMatch(other -> other.endedAt == OPEN)) {
      busy.remove(blobId);
      recent.put(blobId, blob);
      if (recent.size() > BLOBS_KEPT) {
        forgetUntil(LocalBlobs.millisOf(recent.pollFirstEntry().getKey()));
      }
    }
  }

  /**
   * Marks the claims on pieces that are being deleted, so that a move or repair in progress can
   * delete what it writes instead of bringing the piece back.
   *
   * @param wholeBlobs whether the ids stand for all pieces of blobs
   */
  synchronized void deleting(List<String> ids, boolean wholeBlobs) {
    for (var id : ids) {
      for (var claim : claimsOf(PieceId.blobOf(id))) {
        if (wholeBlobs || claim.piece.text().equals(id)) {
          claim.deleted = true;
        }
        if (wholeBlobs) {
          claim.blobDeleted = true;
        }
      }
    }
  }

  /** As {@link LocalBlobs#isOpen}. */
  synchronized boolean isOpen(String id) {
    return claimsOf(PieceId.blobOf(id)).stream()
        .filter(claim -> claim.endedAt == OPEN)
        .anyMatch(claim -> claim.piece.blobId().equals(id) || claim.piece.text().equals(id));
  }

  /** Whether the claim is still open, and has been given this drive. */
  synchronized boolean isHeldOn(Claim claim, Drive drive) {
    return claim.endedAt == OPEN && drive.equals(claim.drive);
  }

  /** Whether a piece is being written to the drive. */
  synchronized boolean isOn(Drive drive) {
    return busy.values().stream()
        .flatMap(blob -> blob.claims().stream())
        .anyMatch(claim -> claim.endedAt == OPEN && drive.equals(claim.drive));
  }
}
