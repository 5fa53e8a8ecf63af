package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.ShardSums;
import coffer.node.storage.disk.DiskTask.Priority;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of a piece that is being written to a drive. After a chunk that failed or was refused,
 * it can only be abandoned. Each piece has one stream at a time: a second one is refused as BUSY,
 * and has nothing to undo. The synchronized methods block, and are for the drive's threads.
 */
final class WriteStream {
  private final OpenBlob blob;
  private final Priority priority;
  private final Set<BlobId> open;
  private volatile @Nullable RuntimeException failure;

  /** For the actor only. */
  private boolean admitted;

  /** Set once, since a later stream may be storing another replica. */
  private boolean abandoned;

  /**
   * @param open the pieces that are being written
   */
  WriteStream(OpenBlob blob, Priority priority, Set<BlobId> open) {
    this.blob = blob;
    this.priority = priority;
    this.open = open;
    if (!open.add(blob.id())) {
      failure =
          new ChunkStoreException(Kind.BUSY, "blob " + blob.id() + " is already being written");
      abandoned = true;
    }
  }

  BlobId id() {
    return blob.id();
  }

  Priority priority() {
    return priority;
  }

  /**
   * Whether a task of it was queued. No further one is refused, since its caller waits for each.
   */
  boolean isAdmitted() {
    return admitted;
  }

  void admit() {
    admitted = true;
  }

  void fail(RuntimeException cause) {
    failure = cause;
  }

  synchronized void append(byte[] bytes, int length) {
    requireSound();
    blob.append(bytes, length);
  }

  synchronized byte[] reread(int chunk) {
    return blob.reread(chunk);
  }

  synchronized boolean finishIfFree(Optional<ShardSums> sums) {
    requireSound();
    sums.ifPresent(blob::describe);
    boolean finished = blob.finishIfFree();
    if (finished) {
      open.remove(blob.id());
    }
    return finished;
  }

  synchronized void finish() {
    requireSound();
    blob.finish();
    open.remove(blob.id());
  }

  private void requireSound() {
    var earlier = failure;
    if (earlier != null) {
      throw earlier;
    }
  }

  synchronized void abandon() {
    if (!abandoned) {
      abandoned = true;
      // A new stream of the piece has to wait until this one is gone.
      try {
        blob.abandon();
      } finally {
        open.remove(blob.id());
      }
    }
  }
}
