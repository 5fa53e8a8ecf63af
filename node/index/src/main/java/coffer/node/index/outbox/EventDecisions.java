package coffer.node.index.outbox;

import coffer.kms.ring.KeyRing;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.decision.Decision;
import coffer.node.index.row.EventCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.Bound;
import coffer.store.event.Event;
import coffer.store.event.Origin;
import coffer.store.event.Outboxes;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The decision of a write together with its events, so that both commit in one log entry or neither
 * does. Rules are those of the stored bucket, whatever the caller knew. Pure but for its caches.
 */
public final class EventDecisions {

  private static final String DOUBTED_TARGET = "UnconfirmedTarget";

  private final TargetRows targets;
  private final Bounds bounds;
  private final QueueAdmission queues;
  private final WebhookAdmission webhooks;
  private final int range;
  private final boolean targetsAreCurrent;

  /** For a group whose rows include the targets. */
  public EventDecisions() {
    this(new TargetRows.Own(), 0, true);
  }

  private EventDecisions(TargetRows targets, int range, boolean targetsAreCurrent) {
    this.targets = targets;
    this.range = range;
    this.targetsAreCurrent = targetsAreCurrent;
    bounds = new Bounds(targets);
    queues = new QueueAdmission(targets);
    webhooks = new WebhookAdmission(targets);
  }

  /**
   * For the group of objects, which finds the targets in its node's copy of the key ring. That may
   * be behind, so a call is {@link #doubted} if it would drop events for want of a target or of its
   * consent.
   */
  public static EventDecisions ofObjects(KeyRing copy) {
    return new EventDecisions(new TargetRows.Copy(copy), StoreOutboxes.OBJECTS_RANGE, false);
  }

  /** The same decisions, for calls since whose arrival the copy has been brought up to date. */
  public EventDecisions withCurrentTargets() {
    return new EventDecisions(targets, range, true);
  }

  /** Whether a call must be decided again {@link #withCurrentTargets}. */
  public static boolean doubted(Throwable failure) {
    return StageFailure.cause(failure) instanceof StoreException refusal
        && refusal.details().containsKey(DOUBTED_TARGET);
  }

  /**
   * Decides the calls about outboxes, and adds their events to all others.
   *
   * @param trusted the time by which events expire
   * @param others decides a write without its events
   */
  public Decision<IndexReply> decide(
      IndexView view,
      IndexCall.Write call,
      Instant now,
      Supplier<Optional<Instant>> trusted,
      Function<IndexCall.Write, Decision<IndexReply>> others) {
    return switch (call) {
      case IndexCall.AddEvent(var outbox, var event) -> {
        var changes = new RowChanges();
        var bound = certain(outbox, bounds.of(view, outbox));
        OutboxDecisions.add(view, changes, outbox, bound, EventCodec.decode(event), now, range);
        yield changed(changes);
      }
      case IndexCall.RemoveEvents(var outbox, var sequences) ->
          changed(OutboxDecisions.remove(view, outbox, sequences, now));
      case IndexCall.PurgeOutbox(var outbox, var last) ->
          changed(OutboxDecisions.purge(view, outbox, last, now));
      case IndexCall.SettleDrops(var outbox, var dropped) ->
          changed(OutboxDecisions.settle(view, outbox, dropped, now));
      case IndexCall.TrimOutbox(var outbox) ->
          changed(
              OutboxDecisions.trim(
                  view, outbox, certain(outbox, bounds.of(view, outbox)), now, trusted.get()));
      case IndexCall.Attributed(var origin, var write) ->
          withEvents(view, write, others.apply(write), origin, now);
      default -> withEvents(view, call, others.apply(call), Origin.STORE, now);
    };
  }

  private static Decision<IndexReply> changed(RowChanges changes) {
    return new Decision<>(changes, new IndexReply.Flag(!changes.isEmpty()));
  }

  private Decision<IndexReply> withEvents(
      IndexView view,
      IndexCall.Write write,
      Decision<IndexReply> decision,
      Origin origin,
      Instant now) {
    var changes = decision.changes();
    var subscribed =
        write
            .bucketOfEvents()
            .filter(bucket -> !changes.isEmpty())
            .flatMap(bucket -> Subscribed.of(view, bucket.name()))
            .filter(found -> !found.subscribers().isEmpty());
    var change =
        subscribed.flatMap(found -> Change.of(view, found.outline(), write, decision, origin, now));
    if (change.isPresent()) {
      for (var subscriber : subscribed.orElseThrow().subscribers()) {
        subscriber.on(
            change.get(),
            (outbox, event) ->
                OutboxDecisions.add(
                    view, changes, outbox, bound(view, outbox, event), event, now, range));
      }
    }
    return decision;
  }

  /** An event that its target refuses is dropped and counted, like one without a target. */
  private Optional<Bound> bound(IndexView view, String outbox, Event event) {
    boolean refused = queues.refuses(view, outbox, event) || webhooks.refuses(view, outbox, event);
    return certain(outbox, refused ? Optional.empty() : bounds.of(view, outbox));
  }

  private Optional<Bound> certain(String outbox, Optional<Bound> bound) {
    if (bound.isEmpty() && !targetsAreCurrent) {
      var target = Outboxes.targetOf(outbox);
      throw new StoreException(
          Failure.UNAVAILABLE,
          "The cluster cannot tell now whether %s takes this event. Please try again."
              .formatted(target),
          Map.of(DOUBTED_TARGET, target));
    }
    return bound;
  }
}
