package coffer.node.storage;

import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * The store of encrypted blobs, on this node or spread over several. No method blocks; stages fail
 * with {@link coffer.store.StoreException}: ServiceUnavailable when disks are full or nodes are
 * down, SlowDown when too much work is queued, InternalError when a chunk is lost.
 */
public interface BlobStore {
  /** Size of every chunk of a blob but the last, in bytes. */
  int CHUNK_BYTES = 16 * (65_536 + 16);

  /**
   * Starts a blob; nothing is written before its first chunk.
   *
   * @param storedBytes the whole length, if known
   */
  BlobWriter begin(Scope scope, OptionalLong storedBytes);

  /** As {@link #begin}, for a blob that is to stay in copies even where there is a code. */
  default BlobWriter beginUncoded(Scope scope, OptionalLong storedBytes) {
    return begin(scope, storedBytes);
  }

  /**
   * As {@link #begin}, for a blob of a backup, which keeps its id. Pieces that exist already stay.
   *
   * @param storedBytes the whole length
   */
  BlobWriter restore(Scope scope, String blobId, long storedBytes);

  /** Starts a temporary file on this node, for ciphertext that does not fill a chunk yet. */
  Spool spool();

  /**
   * Checks the free space for bytes that are stored elsewhere on the same disk.
   *
   * @throws coffer.store.StoreException ServiceUnavailable when there is not enough
   */
  void requireRoom(long bytes);

  /**
   * Opens a blob for reading, without contacting any node.
   *
   * @param blobId as returned by {@link BlobWriter#blobId}
   * @param storedBytes its length
   */
  BlobReader open(Scope scope, String blobId, long storedBytes);

  /** Deletes all pieces of the blobs on every node that is reachable now. */
  CompletionStage<Void> delete(Scope scope, List<String> blobIds);

  /** Deletes, in the background, a new blob that the index has refused or was never offered. */
  default void discard(Scope scope, String blobId) {
    var _ = delete(scope, List.of(blobId));
  }

  /**
   * As {@link #delete}, but only on the nodes that may hold a piece. Each node takes the batches in
   * order and at its own pace, so the caller may go on before this one is done.
   *
   * @return false if a node was left out because the batch was no longer due
   */
  default CompletionStage<Boolean> collect(DueGarbage garbage) {
    return delete(garbage.scope(), garbage.blobIds()).thenApply(_ -> true);
  }
}
