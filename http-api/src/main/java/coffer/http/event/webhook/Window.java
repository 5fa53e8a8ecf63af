package coffer.http.event.webhook;

import coffer.stage.Backoff;
import coffer.store.event.Entry;
import coffer.store.event.OutboxCursor;
import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The undelivered events at the front of an outbox, in a line for each key. Only the first of a
 * line is offered, so an event that fails holds up its own key and no other. Of most events it
 * keeps only the sequence. Times are monotonic nanoseconds. For one thread.
 */
final class Window {
  /** Once this many events are held up, later ones wait too. */
  static final int EVENTS_MAX = 10_000;

  private static final int READY_WANTED = 128;
  private static final Backoff REST = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(30));

  /** After this an entry is read again, since it may have expired or been purged. */
  private static final long KEPT_NANOS = Duration.ofSeconds(1).toNanos();

  /** The events of one key. */
  static final class Line {
    private final long key;
    private final Queue<Long> sequences = new ArrayDeque<>(1);
    private @Nullable Entry first;
    private long readAt;
    private int failures;
    private long due;

    private Line(long key) {
      this.key = key;
    }

    long sequence() {
      return sequences.element();
    }

    /** The first event, if it was read a moment ago. */
    Optional<Entry> entry(long now) {
      return now - readAt < KEPT_NANOS ? Optional.ofNullable(first) : Optional.empty();
    }
  }

  /** Keys with the same hash share a line, which does no harm to their order. */
  private final Hasher64 hasher = Hashing.komihash5_0(ThreadLocalRandom.current().nextLong());

  private final Map<Long, Line> lines = new HashMap<>();
  private final Queue<Line> ready = new ArrayDeque<>();
  private final Queue<Line> resting =
      new PriorityQueue<>((one, other) -> Long.signum(one.due - other.due));
  private int events;
  private final OutboxCursor cursor = new OutboxCursor();

  /** How far entries have been added. */
  OutboxCursor cursor() {
    return cursor;
  }

  /** How many more entries to read now. */
  int wanted() {
    return ready.size() < READY_WANTED ? Math.min(READY_WANTED, EVENTS_MAX - events) : 0;
  }

  void add(Entry entry, long now) {
    var event = entry.event();
    long key =
        hasher.hashStream().putString(event.bucket().name()).putString(event.key()).getAsLong();
    var line = lines.computeIfAbsent(key, Line::new);
    if (line.sequences.isEmpty()) {
      line.first = entry;
      line.readAt = now;
      ready.add(line);
    }
    line.sequences.add(entry.sequence());
    cursor.pass(entry.sequence());
    events++;
  }

  /** Takes a line whose first event has not been tried, until that is done or has failed. */
  Optional<Line> takeNew() {
    return Optional.ofNullable(ready.poll());
  }

  /** Takes a line whose first event has failed, and has rested since. */
  Optional<Line> takeRested(long now) {
    return resting.isEmpty() || resting.element().due - now > 0
        ? Optional.empty()
        : Optional.of(resting.remove());
  }

  /** Removes the first event of a line that was taken. */
  void done(Line line) {
    line.sequences.remove();
    line.first = null;
    line.failures = 0;
    events--;
    if (line.sequences.isEmpty()) {
      lines.remove(line.key);
    } else {
      ready.add(line);
    }
  }

  /** Lets a line that was taken rest, the longer the more often its first event has failed. */
  void failed(Line line, long now) {
    line.first = null;
    line.due = now + REST.pause(line.failures++).toNanos();
    resting.add(line);
  }

  boolean isEmpty() {
    return events == 0;
  }
}
