package coffer.node.index.outbox;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.OutboxRow;
import coffer.node.index.row.RowChanges;
import coffer.store.event.Bound;
import coffer.store.event.Queue;
import java.util.Optional;

/**
 * The sum of the backlogs of an account's queues, and its limit. Any account can make queues, so
 * their own bounds do not protect the index's disk. Pure functions.
 */
final class QueuedBytes {
  static final long OF_ACCOUNT_MAX = 4L << 30;

  /** What a queue may hold beyond that, so that forgotten ones do not starve those being read. */
  static final long OF_QUEUE_MIN = 1 << 20;

  private static final String QUEUES = Queue.KIND + "/";

  private QueuedBytes() {}

  /** The bound that is in force for an outbox. */
  static Bound narrowed(IndexView view, String outbox, Bound own) {
    long sum = key(outbox).flatMap(view::get).map(OutboxRow::decodeQueuedBytes).orElse(0L);
    return sum < OF_ACCOUNT_MAX
        ? own
        : new Bound(own.seconds(), Math.min(own.bytes(), OF_QUEUE_MIN), own.refusesWrites());
  }

  /** Notes that an outbox has grown, or by a negative number shrunk. */
  static void add(IndexView view, RowChanges changes, String outbox, long bytes) {
    var key = key(outbox);
    if (key.isEmpty() || bytes == 0) {
      return;
    }
    long sum = changes.after(view, key.get()).map(OutboxRow::decodeQueuedBytes).orElse(0L) + bytes;
    if (sum > 0) {
      changes.put(key.get(), OutboxRow.encodeQueuedBytes(sum));
    } else {
      changes.delete(key.get());
    }
  }

  static boolean isOfQueue(String outbox) {
    return outbox.startsWith(QUEUES);
  }

  private static Optional<byte[]> key(String outbox) {
    return isOfQueue(outbox)
        ? Optional.of(OutboxRow.queuedBytes(Queue.accountIn(outbox)))
        : Optional.empty();
  }
}
