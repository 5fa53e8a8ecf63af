package coffer.http.auth.admission;

import coffer.iam.record.RateLimit;
import coffer.worker.TokenBucket;
import java.time.Duration;
import java.util.Optional;

/**
 * What an account or a user has left of its limit on this node: two token buckets that hold one
 * second's worth. Bytes are known only as they pass, so they can be overdrawn. Times are those of
 * {@link System#nanoTime}. Thread-safe.
 */
final class Allowance {
  /** Small enough that the transfers under way do not overdraw the bucket by themselves. */
  private static final int SLICES_PER_SECOND = 64;

  private static final int SLICE_BYTES_MAX = 1 << 20;

  /** More than the AWS CLI's 10, and a third of what a node with 2 GiB has buffers for. */
  private static final int TRANSFERS_MIN = 12;

  private static final long BYTES_PER_TRANSFER = 4 << 20;

  private final TransferSlots transfers = new TransferSlots(Duration.ofSeconds(10));
  private final String holder;
  private RateLimit limit = RateLimit.NONE;
  private final long createdAt;
  private TokenBucket requests;
  private TokenBucket bytes;

  /**
   * @param holder as a refusal names it
   */
  Allowance(String holder, long now) {
    this.holder = holder;
    createdAt = now;
    requests = bytes = new TokenBucket(0, now);
  }

  /** Another limit starts with full buckets. */
  synchronized void set(RateLimit now) {
    if (!now.equals(limit)) {
      limit = now;
      requests = new TokenBucket(now.requests() == null ? 0 : now.requests(), createdAt);
      bytes = new TokenBucket(now.bytes() == null ? 0 : now.bytes(), createdAt);
      long rate = now.bytes() == null ? Long.MAX_VALUE : now.bytes();
      transfers.resize(Math.clamp(rate / BYTES_PER_TRANSFER, TRANSFERS_MIN, Integer.MAX_VALUE));
    }
  }

  /** Takes one request; returns why not, if nothing is left. */
  synchronized Optional<String> takeRequest(long now) {
    if (limit.bytes() != null && left(bytes, limit.bytes(), now) < -limit.bytes()) {
      return Optional.of(bytesRefusal());
    }
    if (limit.requests() != null) {
      if (left(requests, limit.requests(), now) < 1) {
        return Optional.of(holder + " is limited to " + limit.requests() + " requests per second.");
      }
      requests.take(1);
    }
    return Optional.empty();
  }

  synchronized String bytesRefusal() {
    return holder + " is limited to " + limit.bytes() + " bytes per second.";
  }

  TransferSlots transfers() {
    return transfers;
  }

  /** Gives back a request that another allowance has refused. */
  synchronized void returnRequest() {
    requests.take(-1);
  }

  /** Takes bytes; returns the nanoseconds until they are paid for. */
  synchronized long takeBytes(long count, long now) {
    if (limit.bytes() == null) {
      return 0;
    }
    bytes.fill(limit.bytes(), limit.bytes(), now);
    return bytes.nanosUntil(bytes.take((double) count) + (double) count, limit.bytes());
  }

  synchronized boolean limitsBytes() {
    return limit.bytes() != null;
  }

  /** The most that one body takes at a time. */
  synchronized int sliceBytes() {
    return limit.bytes() == null
        ? SLICE_BYTES_MAX
        : Math.clamp(limit.bytes() / SLICES_PER_SECOND, 1, SLICE_BYTES_MAX);
  }

  private static double left(TokenBucket bucket, double perSecond, long now) {
    bucket.fill(perSecond, perSecond, now);
    return bucket.left();
  }
}
