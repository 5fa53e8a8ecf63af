package coffer.node.storage.repair;

import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.disk.LocalBlobs;
import java.util.List;
import java.util.concurrent.CompletionException;

/** The result of reading this node's copy of a blob against the checksums on disk. */
sealed interface CopyVerdict {
  record Sound() implements CopyVerdict {}

  /** There is no complete copy here; it may have been deleted just now. */
  record Absent() implements CopyVerdict {}

  /**
   * @param chunk the first one that is missing or changed
   */
  record Damaged(int chunk) implements CopyVerdict {}

  /**
   * Reads the chunks {@code [from, to)}. Blocks.
   *
   * @throws CompletionException when the store is busy or closed
   */
  static CopyVerdict of(LocalBlobs local, String blobId, int from, int to, Throttle limit)
      throws InterruptedException {
    for (int chunk = from; chunk < to; chunk++) {
      try {
        limit.take(local.readVerified(blobId, chunk).toCompletableFuture().join().length);
      } catch (CompletionException failed) {
        if (!(failed.getCause() instanceof ChunkStoreException storage)) {
          throw failed;
        }
        return switch (storage.kind()) {
          case DAMAGED, FAILED -> new Damaged(chunk);
          case MISSING -> held(local, blobId) > 0 ? new Damaged(chunk) : new Absent();
          case FULL, BUSY, CLOSED -> throw failed;
        };
      }
    }
    return new Sound();
  }

  /** Reads all chunks; see {@link #of(LocalBlobs, String, int, int, Throttle)}. */
  static CopyVerdict of(LocalBlobs local, String blobId, Throttle limit)
      throws InterruptedException {
    // A file with a damaged footer is listed with no chunks. At least one chunk is read, so that
    // the damage shows.
    return of(local, blobId, 0, Math.max(1, held(local, blobId)), limit);
  }

  private static int held(LocalBlobs local, String blobId) {
    return local.held(List.of(blobId)).toCompletableFuture().join()[0];
  }
}
