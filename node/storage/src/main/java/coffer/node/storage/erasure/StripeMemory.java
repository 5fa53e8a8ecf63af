package coffer.node.storage.erasure;

import coffer.store.Failure;
import coffer.store.ReservationQueue;
import coffer.store.StoreException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A budget of heap memory for cells. A request for more than all of it counts as one for all, so
 * that a small heap serves a wide code one stripe at a time. Safe for use by several threads.
 */
public final class StripeMemory {
  private final long capacity;
  private final AtomicLong left;
  private final ReservationQueue queue;

  public StripeMemory(long bytes) {
    capacity = bytes;
    left = new AtomicLong(bytes);
    queue = new ReservationQueue(left, 0, () -> new StoreException(Failure.BUSY));
  }

  /** Reserves memory if it is available and nobody waits for it. */
  public boolean reserveNow(long bytes) {
    return queue.reserveNow(Math.min(bytes, capacity));
  }

  /** Reserves memory in its turn; fails with SlowDown when too many wait. */
  public CompletableFuture<Void> reserve(long bytes) {
    return queue.reserve(Math.min(bytes, capacity));
  }

  public boolean isHalfFree() {
    return left.get() > capacity / 2;
  }

  public boolean isQuarterFree() {
    return left.get() > capacity / 4;
  }

  /** Whether anybody waits for memory. */
  public boolean isContended() {
    return queue.isContended();
  }

  /** Takes a result of {@link #reserve} out of the queue, unless it has been granted. */
  public void withdraw(CompletableFuture<Void> reservation) {
    queue.withdraw(reservation);
  }

  /** Ends one reservation. */
  public void release(long bytes) {
    queue.release(Math.min(bytes, capacity));
  }

  /** The bytes that are reserved. */
  public long reserved() {
    return capacity - left.get();
  }
}
