package coffer.node.storage.replica;

import coffer.node.peer.PeerException;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.StorageFailures;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.List;

/** The error for a client whose blob has lost its quorum. */
final class ReplicaFailures {
  private ReplicaFailures() {}

  /**
   * @param causes of the replicas that failed
   */
  static StoreException error(List<Throwable> causes) {
    var error = new StoreException(Failure.UNAVAILABLE);
    for (var cause : causes) {
      switch (cause) {
        case PeerException peer when peer.status() == ChunkPaths.BUSY -> {
          return new StoreException(Failure.BUSY);
        }
        case ChunkStoreException local when local.kind() == Kind.BUSY -> {
          return new StoreException(Failure.BUSY);
        }
        case ChunkStoreException local -> error = StorageFailures.refused(local);
        default -> {}
      }
    }
    return error;
  }
}
