package coffer.node.object;

import coffer.node.storage.BlobStore;
import coffer.store.Failure;
import coffer.store.HeapShare;
import coffer.store.StoreException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The budget of heap memory for the chunk buffers of all uploads and downloads. Without a limit, a
 * few hundred of them would exhaust the heap. New requests beyond the budget wait in a queue; after
 * too long, or when the queue is full, they fail with SlowDown, which clients retry. Safe for use
 * by several threads.
 */
final class StreamBufferBudget {
  private static final int WAITING_MAX = 1024;
  private static final Duration WAIT_MAX = Duration.ofSeconds(10);

  private final Duration waitMax;
  private final long capacity;
  private final AtomicLong left;
  private final Semaphore slowUploads;
  private final Deque<Waiter> waiting = new ArrayDeque<>();

  /** Written under the lock, read without it: the fast path takes no lock. */
  private volatile boolean somebodyWaits;

  private record Waiter(long bytes, CompletableFuture<Void> granted) {}

  /**
   * @param bytes the budget
   * @param waitMax longest wait before SlowDown
   */
  StreamBufferBudget(long bytes, Duration waitMax) {
    this.capacity = bytes;
    this.left = new AtomicLong(bytes);
    this.waitMax = waitMax;
    // Admission leaves a sixteenth of the budget unused, and these get half of that.
    slowUploads = new Semaphore((int) (bytes / 32 / BlobStore.CHUNK_BYTES));
  }

  /** What admission control allows to large and medium transfers, and a little for small ones. */
  static StreamBufferBudget ofHeap() {
    return new StreamBufferBudget(HeapShare.TRANSFERS.bytes(), WAIT_MAX);
  }

  /** Reserves memory without waiting, if it is available and nobody else waits for it. */
  boolean reserveNow(long bytes) {
    return !somebodyWaits && take(bytes);
  }

  private boolean take(long bytes) {
    // Never subtract more than there is, even briefly, or others would wait for nothing.
    while (true) {
      long found = left.get();
      if (bytes > found) {
        return false;
      }
      if (left.compareAndSet(found, found - bytes)) {
        return true;
      }
    }
  }

  /** Reserves memory, waiting for it if necessary; it must be released. Fails with SlowDown. */
  CompletionStage<Void> reserve(long bytes) {
    return reserve(bytes, /* refusable= */ true);
  }

  /**
   * Reserves memory for a step of a transfer in progress, which waits as long as it takes. The
   * number of connections limits how many do.
   */
  CompletionStage<Void> reserveInProgress(long bytes) {
    return reserve(bytes, /* refusable= */ false);
  }

  /** The permits for slow uploads to keep their chunk in memory, which saves them the spool. */
  Semaphore slowUploads() {
    return slowUploads;
  }

  private CompletionStage<Void> reserve(long bytes, boolean refusable) {
    if (reserveNow(bytes)) {
      return CompletableFuture.completedFuture(null);
    }
    var waiter = new Waiter(bytes, new CompletableFuture<>());
    synchronized (this) {
      // Releasing threads check for waiters after they release, and this one checks again here.
      somebodyWaits = true;
      if (waiting.isEmpty() && take(bytes)) {
        somebodyWaits = false;
        return CompletableFuture.completedFuture(null);
      }
      if (refusable && waiting.size() >= WAITING_MAX) {
        return CompletableFuture.failedFuture(new StoreException(Failure.BUSY));
      }
      waiting.add(waiter);
    }
    if (refusable) {
      CompletableFuture.delayedExecutor(waitMax.toMillis(), TimeUnit.MILLISECONDS)
          .execute(() -> expire(waiter));
    }
    return waiter.granted;
  }

  private void expire(Waiter waiter) {
    boolean waited;
    synchronized (this) {
      waited = waiting.remove(waiter);
      somebodyWaits = !waiting.isEmpty();
    }
    if (waited) {
      waiter.granted.completeExceptionally(new StoreException(Failure.BUSY));
      // A smaller request behind it may fit now.
      release(0);
    }
  }

  void release(long bytes) {
    left.addAndGet(bytes);
    if (!somebodyWaits) {
      return;
    }
    List<Waiter> granted = new ArrayList<>();
    synchronized (this) {
      while (!waiting.isEmpty() && take(waiting.getFirst().bytes)) {
        granted.add(waiting.removeFirst());
      }
      somebodyWaits = !waiting.isEmpty();
    }
    granted.forEach(waiter -> waiter.granted.complete(null));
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
