package coffer.node.storage;

import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * The store of encrypted blobs, on this node or replicated to several. No method blocks; stages
 * fail with {@link coffer.store.StoreException}: ServiceUnavailable when disks are full or nodes
 * are down, SlowDown when too much work is queued, InternalError when no replica has a chunk.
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

  /**
   * As {@link #begin}, for a blob of a backup, which keeps its id.
   *
   * @param storedBytes the whole length
   */
  BlobWriter restore(Scope scope, String blobId, long storedBytes);

  /**
   * Checks the free space for bytes that are stored elsewhere on the same disk.
   *
   * @throws coffer.store.StoreException ServiceUnavailable when there is not enough
   */
  void requireRoom(long bytes);

  /**
   * Finds the replicas of a blob, without contacting any node.
   *
   * @param blobId as returned by {@link BlobWriter#blobId}
   */
  BlobReader open(Scope scope, String blobId);

  /** Deletes the blobs on every node that is reachable now. */
  CompletionStage<Void> delete(Scope scope, List<String> blobIds);
}
