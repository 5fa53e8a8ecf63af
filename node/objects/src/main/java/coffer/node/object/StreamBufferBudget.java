package coffer.node.object;

import coffer.node.storage.BlobStore;
import coffer.store.Failure;
import coffer.store.HeapShare;
import coffer.store.ReservationQueue;
import coffer.store.StoreException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The budget of heap memory for the chunk buffers of all uploads and downloads. Without a limit, a
 * few hundred of them would exhaust the heap. New requests beyond the budget wait in a queue; after
 * too long, or when the queue is full, they fail with SlowDown, which clients retry. Safe for use
 * by several threads.
 */
final class StreamBufferBudget {

  private static final Duration WAIT_MAX = Duration.ofSeconds(10);

  private final Duration waitMax;
  private final long capacity;
  private final AtomicLong left;
  private final Semaphore slowUploads;
  private final ReservationQueue queue;

  /**
   * @param bytes the budget
   * @param waitMax longest wait before SlowDown
   */
  StreamBufferBudget(long bytes, Duration waitMax) {
    this.capacity = bytes;
    this.left = new AtomicLong(bytes);
    this.waitMax = waitMax;
    queue = new ReservationQueue(left, 0, () -> new StoreException(Failure.BUSY));
    // Admission leaves a sixteenth of the budget unused, and these get half of that.
    slowUploads = new Semaphore((int) (bytes / 32 / BlobStore.CHUNK_BYTES));
  }

  /** What admission control allows to large and medium transfers, and a little for small ones. */
  static StreamBufferBudget ofHeap() {
    return new StreamBufferBudget(HeapShare.TRANSFERS.bytes(), WAIT_MAX);
  }

  /** Reserves memory without waiting, if it is available and nobody else waits for it. */
  boolean reserveNow(long bytes) {
    return queue.reserveNow(bytes);
  }

  /** Reserves memory, waiting for it if necessary; it must be released. Fails with SlowDown. */
  CompletionStage<Void> reserve(long bytes) {
    return queue.reserve(bytes, waitMax);
  }

  /**
   * Reserves memory for a step of a transfer in progress, which waits as long as it takes. The
   * number of connections limits how many do.
   */
  CompletionStage<Void> reserveInProgress(long bytes) {
    return queue.reserveWithoutLimit(bytes);
  }

  /** The permits for slow uploads to keep their chunk in memory, which saves them the spool. */
  Semaphore slowUploads() {
    return slowUploads;
  }

  void release(long bytes) {
    queue.release(bytes);
  }

  /** Whether so few transfers are running that one may take more than it was admitted with. */
  boolean isMostlyFree() {
    return capacity - left.get() < capacity / 8;
  }

  /** The bytes that are not reserved. */
  long left() {
    return left.get();
  }
}
