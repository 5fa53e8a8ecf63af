package coffer.node.index.group;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.decision.CallDecisions;
import coffer.node.index.decision.Decision;
import coffer.node.index.row.ForgedRowException;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.store.lock.ObjectLockConfiguration;
import coffer.store.object.WriteCondition;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The removal of forged rows on a node without other replicas: since nobody can restore such a row,
 * an unconditional overwrite or deletion of its object removes it. The blobs of its extents stay on
 * the disk.
 */
final class ForgedRowDiscard {
  /** One object cannot have more rows. */
  private static final int ROWS_MAX = 1000;

  private ForgedRowDiscard() {}

  /** As {@link CallDecisions#decide}, discarding forged rows. */
  static Decision<IndexReply> decide(
      IndexView view, IndexCall.Write write, Instant now, Supplier<Optional<Instant>> trusted) {
    try {
      return CallDecisions.decide(view, write, now, trusted);
    } catch (ForgedRowException forged) {
      if (!isUnconditional(write)) {
        throw forged;
      }
      return without(forged, view, write, now, trusted);
    }
  }

  private static Decision<IndexReply> without(
      ForgedRowException first,
      IndexView view,
      IndexCall.Write write,
      Instant now,
      Supplier<Optional<Instant>> trusted) {
    var discarded = new RowChanges();
    var pending = new BatchOverlay();
    var forged = first;
    while (forged.ofObject() && discarded.rows().size() < ROWS_MAX) {
      var row = new RowChanges().delete(forged.key());
      discarded.addAll(row);
      pending.add(row);
      try {
        var decision = CallDecisions.decide(pending.over(view), write, now, trusted);
        discarded.addAll(decision.changes());
        return new Decision<>(discarded, decision.result());
      } catch (ForgedRowException next) {
        forged = next;
      }
    }
    throw forged;
  }

  /** Whether the write does not depend on the previous state of the object. */
  private static boolean isUnconditional(IndexCall.Write write) {
    return switch (write) {
      case IndexCall.Put(var bucket, var record, var condition) -> isNone(condition);
      case IndexCall.Delete(var bucket, var key, var condition, var judged) ->
          isNone(condition) && judged.isEmpty();
      case IndexCall.DeleteVersion delete ->
          // A version that cannot be read may be locked.
          isNone(delete.condition())
              && delete.judged().isEmpty()
              && !(delete.versionId().isPresent() && ObjectLockConfiguration.isOn(delete.bucket()));
      default -> false;
    };
  }

  private static boolean isNone(WriteCondition condition) {
    return condition.equals(WriteCondition.NONE);
  }
}
