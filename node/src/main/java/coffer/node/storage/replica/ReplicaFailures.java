package coffer.node.storage.replica;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.node.peer.PeerException;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.StorageFailures;
import java.util.List;

/** The error for a client whose blob has lost its quorum. */
final class ReplicaFailures {
  private ReplicaFailures() {}

  /**
   * @param causes of the replicas that failed
   */
  static S3Exception error(List<Throwable> causes) {
    var error = new S3Exception(S3Error.ServiceUnavailable);
    for (var cause : causes) {
      switch (cause) {
        case PeerException peer when peer.status() == ChunkPaths.BUSY -> {
          return new S3Exception(S3Error.SlowDown);
        }
        case ChunkStoreException local when local.kind() == Kind.BUSY -> {
          return new S3Exception(S3Error.SlowDown);
        }
        case ChunkStoreException local -> error = StorageFailures.refused(local);
        default -> {}
      }
    }
    return error;
  }
}
