package coffer.node.storage.piece;

import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.StorageFailures;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.List;

/** The meaning of failed writes and reads of pieces. */
public final class PieceFailures {

  private PieceFailures() {}

  /**
   * The error for a client whose blob has lost its quorum, or cannot be read now.
   *
   * @param causes of the pieces that failed
   */
  public static StoreException error(List<Throwable> causes) {
    var error = new StoreException(Failure.UNAVAILABLE);
    for (var cause : causes) {
      switch (cause) {
        case PeerException.Refused peer when peer.refusal() == PeerRefusal.BUSY -> {
          return new StoreException(Failure.BUSY);
        }
        case ChunkStoreException local when local.kind() == Kind.BUSY -> {
          return new StoreException(Failure.BUSY);
        }
        case PeerException peer when isFull(peer) ->
            error = new StoreException(Failure.UNAVAILABLE, StorageFailures.NO_ROOM);
        case ChunkStoreException local -> error = StorageFailures.refused(local);
        default -> {}
      }
    }
    return error;
  }

  /** Whether a piece was refused for lack of room. */
  public static boolean isFull(Throwable cause) {
    return switch (cause) {
      case PeerException.Refused peer -> peer.refusal() == PeerRefusal.FULL;
      case ChunkStoreException local -> local.kind() == Kind.FULL;
      default -> false;
    };
  }

  /**
   * Whether another node has no drive in service for the piece. This node counts its own
   * beforehand.
   */
  public static boolean isWithoutDrive(Throwable cause) {
    return PeerRefusal.UNAVAILABLE.caused(cause);
  }
}
