package coffer.node.index.group;

import coffer.node.index.log.raft.ReadBarriers;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A leader's evidence that its node's key ring is recent, for a group that does not share the log
 * of the keys. It is valid for a few seconds, and only in the term in which it was asked for, so a
 * new leader knows every change of keys that the one before it knew. Thread-safe; nothing blocks.
 */
final class KeyLease {
  /** Less than the five seconds after which a disabled key stops all writes. */
  static final Duration LIFE = Duration.ofSeconds(3);

  /** From this age on it is renewed in the background, so that steady writes never wait. */
  static final Duration RENEW_AFTER = Duration.ofSeconds(1);

  private record Grant(long term, long askedNanos) {}

  private final LongSupplier term;
  private final LongSupplier nanoTime;
  private final ReadBarriers<Void> renewals;
  private final AtomicBoolean renewing = new AtomicBoolean();
  private volatile Grant last = new Grant(-1, 0);

  /**
   * @param catchUp completes once the node has the key ring of the time of the call
   * @param term of the replica
   * @param nanoTime a monotonic clock
   */
  KeyLease(Supplier<CompletionStage<Void>> catchUp, LongSupplier term, LongSupplier nanoTime) {
    this.term = term;
    this.nanoTime = nanoTime;
    renewals =
        new ReadBarriers<>(
            () -> {
              var asked = new Grant(term.getAsLong(), nanoTime.getAsLong());
              return catchUp.get().thenRun(() -> last = asked);
            });
  }

  /** Whether a write may go ahead now. Begins the next renewal in good time. */
  boolean use() {
    var grant = last;
    long age = nanoTime.getAsLong() - grant.askedNanos();
    if (grant.term() != term.getAsLong() || age >= LIFE.toNanos()) {
      return false;
    }
    if (age >= RENEW_AFTER.toNanos() && renewing.compareAndSet(false, true)) {
      renew().whenComplete((_, _) -> renewing.set(false));
    }
    return true;
  }

  /** Whether the key ring was brought up to date in the present term. */
  boolean isOfThisTerm() {
    return last.term() == term.getAsLong();
  }

  /** Completes once the node has the key ring of the time of the call. */
  CompletionStage<Void> renew() {
    return renewals.next();
  }
}
