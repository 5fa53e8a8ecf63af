package coffer.node.index.outbox;

import coffer.node.index.decision.OutboxReads;
import coffer.node.index.decision.OutboxReads.Stored;
import coffer.node.index.row.EventCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.OutboxRow;
import coffer.node.index.row.RowChanges;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.Backlog;
import coffer.store.event.Bound;
import coffer.store.event.Entry;
import coffer.store.event.Event;
import coffer.store.event.Outboxes;
import coffer.store.event.Sequences;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The decisions about outboxes. Pure functions; a bound is empty if its target does not exist. */
final class OutboxDecisions {
  /** How long the sums of an empty outbox stay, so that an operator sees what it dropped. */
  private static final Duration IDLE = Duration.ofDays(1);

  /** Sequences start from the time, so they go on rising in a store restored from a backup. */
  private static final int SEQUENCE_BITS_PER_MS = 16;

  private OutboxDecisions() {}

  /**
   * Adds an event, or fails with SlowDown at the bound. One without a target counts as dropped.
   *
   * @param range that of the group's sequences
   */
  static void add(
      IndexView view,
      RowChanges changes,
      String outbox,
      Optional<Bound> bound,
      Event event,
      Instant now,
      int range) {
    var edit = new OutboxEdit(view, changes, outbox, now);
    var row = EventCodec.encode(event);
    if (bound.isPresent()) {
      requireRoom(edit.backlog(), bound.get(), row.length, now);
      edit.add(new Entry(nextSequence(view, changes, now, range), event), row);
    } else {
      edit.countDrop();
    }
    edit.finish();
  }

  /** An empty outbox takes any event, since no delivery could make more room. */
  private static void requireRoom(Backlog backlog, Bound bound, int bytes, Instant now) {
    boolean fits = backlog.entries() == 0 || backlog.bytes() + bytes <= bound.bytes();
    if (!fits
        || (bound.refusesWrites()
            && backlog.oldest().filter(time -> bound.outlived(time, now)).isPresent())) {
      var target = Outboxes.targetOf(backlog.outbox());
      throw new StoreException(
          Failure.BUSY,
          "The backlog of events for %s has reached its limit of %s. Writes resume when it takes them."
              .formatted(target, fits ? "age" : "bytes"),
          Map.of(Bound.FULL_TARGET, target));
    }
  }

  private static long nextSequence(IndexView view, RowChanges changes, Instant now, int range) {
    long last = changes.after(view, OutboxRow.sequence()).map(OutboxRow::decodeSequence).orElse(0L);
    long next =
        Math.max(last + 1, Sequences.before(range) + (now.toEpochMilli() << SEQUENCE_BITS_PER_MS));
    changes.put(OutboxRow.sequence(), OutboxRow.encodeSequence(next));
    return next;
  }

  static RowChanges remove(IndexView view, String outbox, List<Long> sequences, Instant now) {
    var changes = new RowChanges();
    var edit = new OutboxEdit(view, changes, outbox, now);
    for (long sequence : new TreeSet<>(sequences)) {
      view.get(OutboxRow.entry(outbox, sequence))
          .ifPresent(row -> edit.remove(Stored.of(sequence, row)));
    }
    if (!changes.isEmpty()) {
      edit.finish();
    }
    return changes;
  }

  /** Removes the next batch of the entries up to a sequence. */
  static RowChanges purge(IndexView view, String outbox, long last, Instant now) {
    return removeFirst(view, outbox, entry -> entry.sequence() <= last, false, now);
  }

  static RowChanges settle(IndexView view, String outbox, long dropped, Instant now) {
    var changes = new RowChanges();
    var edit = new OutboxEdit(view, changes, outbox, now);
    if (edit.backlog().settled() < Math.min(dropped, edit.backlog().dropped())) {
      edit.settle(dropped);
      edit.finish();
    }
    return changes;
  }

  /**
   * Drops the next batch of the entries that are too old or have no target, or else the rows of an
   * outbox that is no longer used.
   *
   * @param trusted the time by which events expire; without it none does
   */
  static RowChanges trim(
      IndexView view,
      String outbox,
      Optional<Bound> bound,
      Instant now,
      Optional<Instant> trusted) {
    var row = OutboxReads.row(view, outbox);
    if (row.filter(found -> isAbandoned(found, bound, trusted)).isPresent()) {
      return new RowChanges().delete(OutboxRow.key(outbox)).delete(OutboxRow.fence(outbox));
    }
    // Listeners have no limit of size, so their events must go also while the clock is in doubt.
    var time = isOfListeners(outbox) ? trusted.or(() -> Optional.of(now)) : trusted;
    return removeFirst(
        view,
        outbox,
        entry -> expires(entry.event().time(), bound, time),
        !isOfListeners(outbox),
        now);
  }

  /** Whether {@link #trim} would change anything. */
  static boolean needsTrim(OutboxRow row, Optional<Bound> bound, Optional<Instant> trusted) {
    return isAbandoned(row, bound, trusted)
        || (trusted.isEmpty()
            && isOfListeners(row.backlog().outbox())
            && row.backlog().entries() > 0)
        || row.backlog().oldest().filter(time -> expires(time, bound, trusted)).isPresent();
  }

  static boolean isOfListeners(String outbox) {
    return Outboxes.targetOf(outbox).equals(Outboxes.LISTENERS);
  }

  private static boolean expires(Instant event, Optional<Bound> bound, Optional<Instant> trusted) {
    return bound
        .map(of -> !of.refusesWrites() && trusted.filter(at -> of.outlived(event, at)).isPresent())
        .orElse(true);
  }

  /** Losses stay until they are settled, but not those of deleted queues: anybody can make many. */
  private static boolean isAbandoned(
      OutboxRow row, Optional<Bound> bound, Optional<Instant> trusted) {
    var backlog = row.backlog();
    return backlog.entries() == 0
        && ((bound.isEmpty() && QueuedBytes.isOfQueue(backlog.outbox()))
            || backlog.settled() == backlog.dropped()
            || isOfListeners(backlog.outbox()))
        && trusted.filter(row.changed().plus(IDLE)::isBefore).isPresent();
  }

  private static RowChanges removeFirst(
      IndexView view, String outbox, Predicate<Entry> goes, boolean isDrop, Instant now) {
    var changes = new RowChanges();
    long head = OutboxReads.row(view, outbox).map(OutboxRow::head).orElse(0L);
    if (head == 0) {
      return changes;
    }
    var edit = new OutboxEdit(view, changes, outbox, now);
    OutboxReads.visit(
        view,
        outbox,
        head,
        stored -> {
          if (!goes.test(stored.entry())) {
            return false;
          }
          edit.remove(stored);
          if (isDrop) {
            edit.countDrop();
          }
          return changes.rows().size() < Outboxes.BATCH_MAX;
        });
    if (!changes.isEmpty()) {
      edit.finish();
    }
    return changes;
  }
}
