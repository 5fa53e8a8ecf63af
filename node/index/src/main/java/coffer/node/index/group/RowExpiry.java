package coffer.node.index.group;

import coffer.node.index.decision.GarbageDecisions;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.clock.ClockStability;
import coffer.node.runtime.clock.QueueHead;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The expiry of the rows that detect retried writes, a batch at a time. They expire only once this
 * replica has led for their whole lifetime by a clock that did not jump, since another node's clock
 * may have dated them. For one thread.
 */
final class RowExpiry {
  static final int ROWS = 256;
  static final int CALL_ROWS = 20_000;

  /** Much longer than any call is retried, since the clocks of nodes differ. */
  private static final Duration CALLS_KEPT = Duration.ofMinutes(2);

  private final ClockStability steady;
  private final QueueHead calls;
  private final QueueHead expiring;
  private boolean behind;

  RowExpiry(InstantSource clock, LongSupplier nanoTime) {
    steady = new ClockStability(clock, nanoTime);
    calls = new QueueHead(nanoTime);
    expiring = new QueueHead(nanoTime);
  }

  /** The deletions of the next batch; call {@link #forget} if they are not applied. */
  RowChanges next(IndexView view, long term) {
    var changes = new RowChanges();
    behind = false;
    steady
        .steadyFor(CALLS_KEPT, term)
        .map(now -> oldCalls(view, now))
        .ifPresentOrElse(changes::addAll, calls::forget);
    steady
        .steadyFor(GarbageDecisions.REMEMBERED, term)
        .map(now -> expired(view, now))
        .ifPresentOrElse(changes::addAll, expiring::forget);
    return changes;
  }

  /** Whether the last batch was full. */
  boolean isBehind() {
    return behind;
  }

  void forget() {
    calls.forget();
    expiring.forget();
  }

  private RowChanges oldCalls(IndexView view, Instant now) {
    var oldest = now.minus(CALLS_KEPT);
    var gone = RecentCalls.expired(view, calls.date(), oldest, now.plus(CALLS_KEPT), CALL_ROWS);
    calls.advanceTo(reached(gone, RowKeys.CALLS, CALL_ROWS, oldest));
    return gone;
  }

  private RowChanges expired(IndexView view, Instant now) {
    var gone = GarbageDecisions.expired(view, expiring.date(), now, ROWS).changes();
    expiring.advanceTo(reached(gone, RowKeys.EXPIRY, ROWS, now));
    return gone;
  }

  /** The date up to which a batch empties its queue: {@code end}, unless it is full before. */
  private Instant reached(RowChanges gone, byte kind, int limit, Instant end) {
    var prefix = RowKeys.kind(kind);
    var rows = gone.rows().subMap(prefix, RowKeys.prefixEnd(prefix));
    if (rows.size() < limit) {
      return end;
    }
    behind = true;
    var last = Instant.ofEpochMilli(ByteBuffer.wrap(rows.lastKey()).getLong(1));
    return last.isBefore(end) ? last : end;
  }
}
