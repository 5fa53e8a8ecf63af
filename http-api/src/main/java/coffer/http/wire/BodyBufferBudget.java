package coffer.http.wire;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.HeapShare;
import coffer.store.ReservationQueue;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap budget for request bodies that are buffered completely: XML, JSON and forms. Each body
 * reserves its whole length before it is read, so that no request waits for more memory while
 * holding some. If the budget is exhausted, requests wait in a queue; a request that waits too
 * long, or finds the queue full, fails with SlowDown, which clients retry.
 *
 * <p>Some services require the hash of the body to verify the signature, so that the sender is
 * unauthenticated until the body has been read. Such bodies may use only half of the budget, and
 * have a queue of their own.
 *
 * <p>The rare body of more than 2 MiB would take all of a small node's budget. Such bodies wait for
 * a further {@link #BODY_BYTES_MAX}, so that they delay only each other. Thread-safe.
 */
public final class BodyBufferBudget {
  private static final Duration WAIT_MAX = Duration.ofSeconds(10);

  /** The largest buffered body. 1,000 keys of 1,024 quotation marks have 6 MiB in XML. */
  public static final int BODY_BYTES_MAX = 8 << 20;

  private static final long ORDINARY_BYTES_MAX = 2 << 20;

  /** Unverified senders get half of the budget. */
  private static final long BYTES_MIN = 2 * ORDINARY_BYTES_MAX;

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

  private final AtomicLong left;
  private final Duration waitMax;
  private final ReservationQueue verified;
  private final ReservationQueue unverified;
  private final ReservationQueue oversized =
      new ReservationQueue(
          new AtomicLong(BODY_BYTES_MAX), 0, () -> new S3Exception(S3Error.SlowDown));

  /**
   * @param bytes the size of the budget
   * @param waitMax maximum time in the queue
   */
  BodyBufferBudget(long bytes, Duration waitMax) {
    left = new AtomicLong(bytes);
    verified = new ReservationQueue(left, 0, () -> new S3Exception(S3Error.SlowDown));
    unverified = new ReservationQueue(left, bytes / 2, () -> new S3Exception(S3Error.SlowDown));
    this.waitMax = waitMax;
  }

  /**
   * Reserves memory, which the caller must release. The stage completes when it is available and
   * fails with SlowDown otherwise.
   */
  public CompletionStage<Void> reserve(long bytes, Sender sender) {
    if (bytes > ORDINARY_BYTES_MAX) {
      return oversized.reserve(bytes, waitMax);
    }
    return (sender == Sender.VERIFIED ? verified : unverified).reserve(bytes, waitMax);
  }

  /** Ends a reservation of exactly this size. */
  public void release(long bytes) {
    if (bytes > ORDINARY_BYTES_MAX) {
      oversized.release(bytes);
    } else {
      verified.release(bytes);
      unverified.grant();
    }
  }

  /** The amount that is not reserved. */
  long left() {
    return left.get();
  }
}
