package coffer.http.wire;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.kms.stage.Timeouts;
import coffer.store.HeapShare;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The heap budget for request bodies that are buffered completely: XML, JSON and forms. Each body
 * reserves its whole length before it is read, so that no request waits for more memory while
 * holding some. If the budget is exhausted, requests wait in a queue; a request that waits too
 * long, or finds the queue full, fails with SlowDown, which clients retry.
 *
 * <p>Some services require the hash of the body to verify the signature, so that the sender is
 * unauthenticated until the body has been read. Such bodies may use only half of the budget, and
 * have a queue of their own. Thread-safe.
 */
public final class BodyBufferBudget {
  private static final Duration WAIT_MAX = Duration.ofSeconds(10);
  private static final int WAITING_MAX = 1024;

  /** The largest buffered body has 2 MiB, and unverified senders get half of the budget. */
  private static final long BYTES_MIN = 4L * 1024 * 1024;

  /** The budget of this process. */
  public static final BodyBufferBudget SHARED =
      new BodyBufferBudget(Math.max(HeapShare.BODIES.bytes(), BYTES_MIN), WAIT_MAX);

  /** Whether the sender of a body is authenticated before the body is read. */
  public enum Sender {
    /** The signature has been verified with the request head. */
    VERIFIED,
    /** The signature can only be verified with the body. */
    UNVERIFIED
  }

  private record Waiter(long bytes, CompletableFuture<Void> granted) {}

  private final long reservedForVerified;
  private final Duration waitMax;
  private final Deque<Waiter> verified = new ArrayDeque<>();
  private final Deque<Waiter> unverified = new ArrayDeque<>();
  private long left;

  /**
   * @param bytes the size of the budget
   * @param waitMax maximum time in the queue
   */
  BodyBufferBudget(long bytes, Duration waitMax) {
    this.left = bytes;
    this.reservedForVerified = bytes / 2;
    this.waitMax = waitMax;
  }

  /**
   * Reserves memory, which the caller must release. The stage completes when it is available and
   * fails with SlowDown otherwise.
   */
  public CompletionStage<Void> reserve(long bytes, Sender sender) {
    var waiter = new Waiter(bytes, new CompletableFuture<>());
    synchronized (this) {
      var waiting = waiting(sender);
      if (waiting.isEmpty() && take(bytes, sender)) {
        return CompletableFuture.completedFuture(null);
      }
      if (waiting.size() >= WAITING_MAX) {
        return CompletableFuture.failedFuture(new S3Exception(S3Error.SlowDown));
      }
      waiting.add(waiter);
    }
    Timeouts.SHARED.unless(waiter.granted, waitMax.toNanos(), () -> giveUp(waiter, sender));
    return waiter.granted;
  }

  public void release(long bytes) {
    var granted = new ArrayList<Waiter>();
    synchronized (this) {
      left += bytes;
      grant(Sender.VERIFIED, granted);
      grant(Sender.UNVERIFIED, granted);
    }
    granted.forEach(waiter -> waiter.granted.complete(null));
  }

  private void grant(Sender sender, List<Waiter> granted) {
    var waiting = waiting(sender);
    while (!waiting.isEmpty() && take(waiting.getFirst().bytes, sender)) {
      granted.add(waiting.removeFirst());
    }
  }

  private boolean take(long bytes, Sender sender) {
    long leaves = sender == Sender.VERIFIED ? 0 : reservedForVerified;
    if (left - bytes < leaves) {
      return false;
    }
    left -= bytes;
    return true;
  }

  private void giveUp(Waiter waiter, Sender sender) {
    boolean waited;
    synchronized (this) {
      waited = waiting(sender).remove(waiter);
    }
    if (waited) {
      waiter.granted.completeExceptionally(new S3Exception(S3Error.SlowDown));
      // The next request in the queue may need less memory.
      release(0);
    }
  }

  private Deque<Waiter> waiting(Sender sender) {
    return sender == Sender.VERIFIED ? verified : unverified;
  }

  /** The amount that is not reserved. */
  synchronized long left() {
    return left;
  }
}
