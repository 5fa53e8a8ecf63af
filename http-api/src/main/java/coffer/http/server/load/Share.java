package coffer.http.server.load;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A fair queue, as a tree of shares: the whole lane, its accounts, and the buckets that each
 * account uses. At each level the share with the fewest requests in progress goes first, and the
 * one with the most waiting requests loses one when the queue is full. A share exists only while it
 * has requests. Not thread-safe.
 */
final class Share {
  /** Shares take turns, so comparing a few is nearly as fair as comparing all. */
  private static final int COMPARED_MAX = 16;

  private static final Comparator<Entry> OLDEST_FIRST =
      Comparator.comparingLong(Entry::rank).thenComparingLong(Entry::number);

  private final @Nullable Share parent;
  private final String name;
  private final Map<String, Share> parts = new HashMap<>();
  private final SequencedSet<Share> waitingParts = new LinkedHashSet<>();
  private final NavigableSet<Entry> entries = new TreeSet<>(OLDEST_FIRST);
  private int waiting;
  private int running;

  /** The share of a whole lane. */
  Share() {
    this(null, "");
  }

  private Share(@Nullable Share parent, String name) {
    this.parent = parent;
    this.name = name;
  }

  /** A part of this share, which must be given a request. */
  Share part(String name) {
    return parts.computeIfAbsent(name, _ -> new Share(this, name));
  }

  int waiting() {
    return waiting;
  }

  int running() {
    return running;
  }

  /** For the share of a bucket, those of its account. */
  int runningInParent() {
    return parent == null ? running : parent.running;
  }

  void enqueue(Entry entry) {
    entries.add(entry);
    count(1, 0);
  }

  /** Takes out a request that is refused. */
  void remove(Entry entry) {
    entries.remove(entry);
    count(-1, 0);
  }

  /** Counts a request as in progress, whether it has waited or not. */
  void start(Entry entry) {
    count(entries.remove(entry) ? -1 : 0, 1);
  }

  void finish() {
    count(0, -1);
  }

  private void count(int moreWaiting, int moreRunning) {
    waiting += moreWaiting;
    running += moreRunning;
    if (parent == null) {
      return;
    }
    if (waiting == 0) {
      parent.waitingParts.remove(this);
    } else if (moreRunning > 0) {
      parent.waitingParts.addLast(this);
    } else {
      parent.waitingParts.add(this);
    }
    if (waiting == 0 && running == 0) {
      parent.parts.remove(name);
    }
    parent.count(moreWaiting, moreRunning);
  }

  /** The request whose turn is next; one must be waiting. */
  Entry next() {
    if (waitingParts.isEmpty()) {
      return entries.getFirst();
    }
    var least = waitingParts.getFirst();
    var others = waitingParts.iterator();
    for (int compared = 0; compared < COMPARED_MAX && others.hasNext(); compared++) {
      var other = others.next();
      least = other.running < least.running ? other : least;
    }
    return least.next();
  }

  /** The request to refuse when too many wait; one must be waiting. */
  Entry surplus() {
    return waitingParts.reversed().stream()
        .max(Comparator.comparingInt(Share::waiting))
        .map(Share::surplus)
        .orElseGet(entries::getLast);
  }

  /** Adds all waiting requests to a list. */
  void collect(List<Entry> all) {
    all.addAll(entries);
    waitingParts.forEach(part -> part.collect(all));
  }
}
