package coffer.node.index.outbox;

import coffer.kms.ring.RowCodec;
import coffer.node.index.row.IndexView;
import coffer.store.event.Bound;
import coffer.store.event.Outboxes;
import coffer.store.event.Site;
import java.util.Optional;

/** The bounds of outboxes, from the rows of their targets. */
final class Bounds {
  /**
   * Listeners see an event as it is applied, so it need not stay long. But if the log entry that
   * adds it could also drop it, they would never see it.
   */
  private static final Bound OF_LISTENERS = new Bound(3, Bound.UNLIMITED, false);

  private static final RowCodec<Bounded> CODEC = new RowCodec<>(Bounded.class);

  /** What the rows of all kinds of targets share. */
  record Bounded(Bound bound) {}

  private final ParsedRows<Bound> parsed = new ParsedRows<>();
  private final TargetRows targets;

  Bounds(TargetRows targets) {
    this.targets = targets;
  }

  /** Empty if the outbox's target does not exist. */
  Optional<Bound> of(IndexView view, String outbox) {
    var target = Outboxes.targetOf(outbox);
    if (target.equals(Outboxes.LISTENERS)) {
      return Optional.of(OF_LISTENERS);
    }
    if (target.equals(Site.KIND + Site.LOCAL)) {
      return Optional.of(Bound.NONE);
    }
    return targets
        .find(view, target, parsed, row -> CODEC.decode(row).bound())
        .map(
            stored ->
                QueuedBytes.isOfQueue(outbox)
                    ? QueuedBytes.narrowed(view, outbox, stored.ofQueue())
                    : stored.ofOperatorTarget());
  }
}
