package coffer.node.object;

import coffer.kms.stage.Timeouts;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The budget of heap memory for the chunk buffers of all uploads and downloads. Stalled clients
 * hold their buffers; without a limit, a few hundred of them would exhaust the heap. Requests
 * beyond the budget wait in a queue; after too long, or when the queue is full, they fail with
 * SlowDown, which clients retry. Safe for use by several threads.
 */
final class StreamBufferBudget {
  private static final int WAITING_MAX = 1024;
  private static final Duration WAIT_MAX = Duration.ofSeconds(10);
  private static final Duration BEGIN_MAX = Duration.ofSeconds(2);

  private final Duration waitMax;
  private final long capacity;
  private final AtomicLong left;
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
      if (waiting.size() >= WAITING_MAX) {
        return CompletableFuture.failedFuture(new StoreException(Failure.BUSY));
      }
      waiting.add(waiter);
    }
    CompletableFuture.delayedExecutor(waitMax.toMillis(), TimeUnit.MILLISECONDS)
        .execute(() -> expire(waiter));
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

  /**
   * Reserves memory for a download, to be released or handed to its source. Fails with SlowDown.
   */
  CompletionStage<Lease> lease(long bytes) {
    return reserve(bytes).thenApply(nothing -> new Lease(bytes));
  }

  /** The memory that a download has reserved before it reads. */
  final class Lease {
    private final long bytes;
    private final CompletableFuture<Void> goneOn = new CompletableFuture<>();

    private Lease(long bytes) {
      this.bytes = bytes;
    }

    /** Releases the memory, unless a source has taken it over. */
    void release() {
      if (goneOn.complete(null)) {
        StreamBufferBudget.this.release(bytes);
      }
    }

    /**
     * Wraps a source so that it holds the memory until it ends. Since the client may disconnect
     * before the response is streamed, a source that does not start in time loses its reservation,
     * and then takes the memory unconditionally if it starts after all.
     */
    <T> Source<T, NotUsed> during(Source<T, NotUsed> source) {
      Timeouts.SHARED.unless(goneOn, BEGIN_MAX.toNanos(), this::release);
      return Source.lazySource(
              () -> {
                if (!goneOn.complete(null)) {
                  left.addAndGet(-bytes);
                }
                return source.watchTermination(
                    (nothing, ended) ->
                        ended.whenComplete(
                            (done, cause) -> StreamBufferBudget.this.release(bytes)));
              })
          .mapMaterializedValue(nothing -> NotUsed.getInstance());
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
