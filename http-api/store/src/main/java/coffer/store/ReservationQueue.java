package coffer.store;

import coffer.stage.Timeouts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The requests that wait for a budget of memory, in the order of their arrival. No request
 * overtakes another, so small ones cannot starve a large one. While nobody waits, no lock is taken.
 * Safe for use by several threads.
 */
public final class ReservationQueue {
  private static final int WAITING_MAX = 1024;

  private record Waiter(long bytes, CompletableFuture<Void> granted) {}

  private final AtomicLong freeBytes;
  private final long freeBytesMin;
  private final Supplier<RuntimeException> refusal;
  private final Deque<Waiter> waiting = new ArrayDeque<>();

  /** It is written under the lock, and read without it. */
  private volatile boolean contended;

  /**
   * @param freeBytes the part of the budget that is not reserved; several queues may share it
   * @param freeBytesMin the part that this queue leaves to the others
   * @param refusal makes the failure of a request that may wait no longer
   */
  public ReservationQueue(
      AtomicLong freeBytes, long freeBytesMin, Supplier<RuntimeException> refusal) {
    this.freeBytes = freeBytes;
    this.freeBytesMin = freeBytesMin;
    this.refusal = refusal;
  }

  /** Reserves memory if it is free and nobody waits for it. */
  public boolean reserveNow(long bytes) {
    return !contended && take(bytes);
  }

  /** Reserves memory in its turn. The request is refused if the queue is full. */
  public CompletableFuture<Void> reserve(long bytes) {
    return enqueue(bytes, WAITING_MAX);
  }

  /** As {@link #reserve(long)}, and refuses the request once it has waited too long. */
  public CompletableFuture<Void> reserve(long bytes, Duration waitMax) {
    var reservation = reserve(bytes);
    Timeouts.SHARED.unless(
        reservation,
        waitMax.toNanos(),
        () -> {
          if (withdraw(reservation)) {
            reservation.completeExceptionally(refusal.get());
          }
        });
    return reservation;
  }

  /** Reserves memory in its turn, and is never refused. The caller must limit these requests. */
  public CompletableFuture<Void> reserveWithoutLimit(long bytes) {
    return enqueue(bytes, Integer.MAX_VALUE);
  }

  private CompletableFuture<Void> enqueue(long bytes, int waitingMax) {
    if (reserveNow(bytes)) {
      return CompletableFuture.completedFuture(null);
    }
    synchronized (this) {
      // A release adds its bytes and then reads the flag. This sets the flag and then reads the
      // bytes, so at least one of the two sees the other.
      contended = true;
      if (waiting.isEmpty() && take(bytes)) {
        contended = false;
        return CompletableFuture.completedFuture(null);
      }
      if (waiting.size() >= waitingMax) {
        return CompletableFuture.failedFuture(refusal.get());
      }
      waiting.add(new Waiter(bytes, new CompletableFuture<>()));
      return waiting.getLast().granted();
    }
  }

  private boolean take(long bytes) {
    // Subtracting more than there is, even briefly, would make others wait for nothing.
    while (true) {
      long free = freeBytes.get();
      if (free - bytes < freeBytesMin) {
        return false;
      }
      if (freeBytes.compareAndSet(free, free - bytes)) {
        return true;
      }
    }
  }

  /** Takes a request out of the queue. Returns false if it has been granted or refused already. */
  @SuppressWarnings("UndefinedEquals") // the same future is meant
  public boolean withdraw(CompletableFuture<Void> reservation) {
    synchronized (this) {
      if (reservation.isDone()
          || !waiting.removeIf(waiter -> waiter.granted().equals(reservation))) {
        return false;
      }
    }
    // A smaller request behind it may fit now.
    grant();
    return true;
  }

  /** Ends a reservation. Other queues of the same budget then need a {@link #grant}. */
  public void release(long bytes) {
    freeBytes.addAndGet(bytes);
    grant();
  }

  /** Grants the waiting requests that fit now. */
  public void grant() {
    if (!contended) {
      return;
    }
    var granted = new ArrayList<Waiter>();
    synchronized (this) {
      while (!waiting.isEmpty() && take(waiting.getFirst().bytes())) {
        granted.add(waiting.removeFirst());
      }
      contended = !waiting.isEmpty();
    }
    granted.forEach(waiter -> waiter.granted().complete(null));
  }

  /** Whether anybody waits for memory. */
  public boolean isContended() {
    return contended;
  }
}
