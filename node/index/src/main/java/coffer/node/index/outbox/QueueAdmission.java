package coffer.node.index.outbox;

import coffer.kms.ring.RowCodec;
import coffer.node.index.row.IndexView;
import coffer.store.event.Event;
import coffer.store.event.Queue;
import coffer.store.event.queue.QueuePolicy;

/**
 * The check of each event against the present policy of its queue. Without it, the owner of a queue
 * could never get rid of another account's bucket.
 */
final class QueueAdmission {
  private static final String QUEUES = Queue.KIND + "/";
  private static final RowCodec<Queue> CODEC = new RowCodec<>(Queue.class);

  private record Guarded(Queue queue, QueuePolicy policy) {}

  private final ParsedRows<Guarded> parsed = new ParsedRows<>();
  private final TargetRows targets;

  QueueAdmission(TargetRows targets) {
    this.targets = targets;
  }

  /** Whether the outbox is a queue's that does not take the events of this bucket. */
  boolean refuses(IndexView view, String outbox, Event event) {
    if (!outbox.startsWith(QUEUES)) {
      return false;
    }
    var bucket = event.bucket();
    return targets
        .find(view, outbox, parsed, QueueAdmission::guarded)
        .filter(of -> !of.policy().admits(of.queue().arn(bucket.region()), bucket, event.time()))
        .isPresent();
  }

  private static Guarded guarded(byte[] row) {
    var queue = CODEC.decode(row);
    return new Guarded(queue, QueuePolicy.of(queue));
  }
}
