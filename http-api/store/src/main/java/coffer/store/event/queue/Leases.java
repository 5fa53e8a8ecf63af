package coffer.store.event.queue;

import coffer.store.event.OutboxCursor;
import coffer.store.event.queue.Messages.Extended;
import coffer.store.event.queue.Messages.Extension;
import coffer.store.event.queue.Messages.Receipt;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The messages of one queue that have been received and not deleted. Every other message up to
 * {@link #cursor} is gone, so a backlog takes no memory. Times are milliseconds of a monotonic
 * clock. Not thread-safe.
 */
final class Leases {
  /**
   * A message that has come back so often lets new ones pass. Before that it keeps its place, so
   * that a consumer which starts again gets the changes of a key in order.
   */
  static final int RECEIVES_AHEAD_MAX = 3;

  /**
   * @param firstReceivedMillis since 1970
   * @param start when it was last received
   * @param end when it is visible again
   */
  record Lease(
      long sequence, long delivery, int receives, long firstReceivedMillis, long start, long end) {
    Receipt receipt() {
      return new Receipt(sequence, delivery);
    }

    private int rank() {
      return receives < RECEIVES_AHEAD_MAX ? 0 : receives;
    }
  }

  /** The terms on which one call receives its messages. */
  record Terms(long delivery, long epochMillis, long now, int hiddenSeconds) {}

  private final NavigableMap<Long, Lease> all = new TreeMap<>();
  private final NavigableSet<Lease> hidden =
      new TreeSet<>(Comparator.comparingLong(Lease::end).thenComparingLong(Lease::sequence));
  private final NavigableSet<Lease> returned =
      new TreeSet<>(Comparator.comparingInt(Lease::rank).thenComparingLong(Lease::sequence));
  private final OutboxCursor cursor = new OutboxCursor();

  /** How far the messages have been received. */
  OutboxCursor cursor() {
    return cursor;
  }

  int size() {
    return all.size();
  }

  /** Makes the messages visible whose time is over; returns how many stay hidden. */
  int expire(long now) {
    while (!hidden.isEmpty() && hidden.first().end() <= now) {
      returned.add(hidden.removeFirst());
    }
    return hidden.size();
  }

  /**
   * The sequence of the next message that has become visible again.
   *
   * @param aheadOfNew whether only those count that have kept their place
   */
  Optional<Long> nextReturned(boolean aheadOfNew) {
    return returned.isEmpty() || aheadOfNew && returned.first().rank() > 0
        ? Optional.empty()
        : Optional.of(returned.first().sequence());
  }

  /** Hides a message that is new or has returned. */
  Lease grant(long sequence, Terms terms) {
    var last = Optional.ofNullable(all.get(sequence));
    var lease =
        new Lease(
            sequence,
            terms.delivery(),
            last.map(Lease::receives).orElse(0) + 1,
            last.map(Lease::firstReceivedMillis).orElse(terms.epochMillis()),
            terms.now(),
            terms.now() + terms.hiddenSeconds() * 1000L);
    hide(lease);
    cursor.pass(sequence);
    return lease;
  }

  Extended extend(Extension extension, long now) {
    var lease = all.get(extension.receipt().sequence());
    if (lease == null || !lease.receipt().equals(extension.receipt()) || lease.end() <= now) {
      return Extended.NOT_IN_FLIGHT;
    }
    if ((now - lease.start()) / 1000 + extension.seconds() > Messages.HIDDEN_SECONDS_MAX) {
      return Extended.TOO_LONG;
    }
    hide(
        new Lease(
            lease.sequence(),
            lease.delivery(),
            lease.receives(),
            lease.firstReceivedMillis(),
            lease.start(),
            now + extension.seconds() * 1000L));
    return Extended.DONE;
  }

  private void hide(Lease lease) {
    forget(lease.sequence());
    all.put(lease.sequence(), lease);
    hidden.add(lease);
  }

  /** Notes that a message is gone. */
  void forget(long sequence) {
    var lease = all.remove(sequence);
    if (lease != null) {
      hidden.remove(lease);
      returned.remove(lease);
    }
  }

  /** Notes that the messages from one sequence up to, but without, another are gone. */
  void forget(long from, long to) {
    List.copyOf(all.subMap(from, to).keySet()).forEach(this::forget);
  }
}
