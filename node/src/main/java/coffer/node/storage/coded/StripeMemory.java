package coffer.node.storage.coded;

import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/**
 * A budget of heap memory for cells. A request for more than all of it counts as one for all, so
 * that a small heap serves a wide code one stripe at a time. Safe for use by several threads.
 */
final class StripeMemory {
  private static final int WAITING_MAX = 1024;

  private final long capacity;
  private final Deque<Waiter> waiting = new ArrayDeque<>();
  private long left;

  private record Waiter(long bytes, CompletableFuture<Void> granted) {}

  StripeMemory(long bytes) {
    capacity = bytes;
    left = bytes;
  }

  /** Reserves memory if it is available and nobody waits for it. */
  synchronized boolean reserveNow(long bytes) {
    return waiting.isEmpty() && take(bytes);
  }

  private boolean take(long bytes) {
    if (Math.min(bytes, capacity) > left) {
      return false;
    }
    left -= Math.min(bytes, capacity);
    return true;
  }

  /** Reserves memory in its turn; fails with SlowDown when too many wait. */
  synchronized CompletableFuture<Void> reserve(long bytes) {
    if (reserveNow(bytes)) {
      return CompletableFuture.completedFuture(null);
    }
    if (waiting.size() >= WAITING_MAX) {
      return CompletableFuture.failedFuture(new StoreException(Failure.BUSY));
    }
    waiting.add(new Waiter(bytes, new CompletableFuture<>()));
    return waiting.getLast().granted;
  }

  synchronized boolean isHalfFree() {
    return left > capacity / 2;
  }

  synchronized boolean isQuarterFree() {
    return left > capacity / 4;
  }

  /** Whether anybody waits for memory. */
  synchronized boolean isContended() {
    return !waiting.isEmpty();
  }

  /** Takes a result of {@link #reserve} out of the queue, unless it has been granted. */
  @SuppressWarnings("UndefinedEquals") // the same future is meant
  void withdraw(CompletableFuture<Void> reservation) {
    boolean waited;
    synchronized (this) {
      waited = !reservation.isDone() && waiting.removeIf(one -> one.granted.equals(reservation));
    }
    if (waited) {
      // A smaller request behind it may fit now.
      release(0);
    }
  }

  /** Ends one reservation. */
  void release(long bytes) {
    var granted = new ArrayList<Waiter>();
    synchronized (this) {
      left += Math.min(bytes, capacity);
      while (!waiting.isEmpty() && take(waiting.getFirst().bytes)) {
        granted.add(waiting.removeFirst());
      }
    }
    granted.forEach(waiter -> waiter.granted.complete(null));
  }

  /** The bytes that are reserved. */
  synchronized long reserved() {
    return capacity - left;
  }
}
