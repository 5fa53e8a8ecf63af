package coffer.node.cluster.trace;

import coffer.admin.AdminException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The subscribers to the requests of this node. Requests are timed only while there is one. They
 * hand their timelines over without a lock or a wake-up, and subscribers poll.
 */
public final class Tracer {
  static final int SUBSCRIBERS_MAX = 4;

  /** Requests that wait for one subscriber; further ones are dropped and counted. */
  static final int WAITING_MAX = 4096;

  /** How long a request waits for the calls that its answer has overtaken. */
  static final Duration OVERTAKEN_MAX = Duration.ofSeconds(3);

  /** The calls for a piece follow each other, with gaps shorter than this. */
  static final Duration QUIET = Duration.ofMillis(20);

  private final String node;
  private final LongSupplier nanoTime;
  private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

  private record Waiting(AnsweredRequest request, long since) {}

  /**
   * Starts without subscribers.
   *
   * @param node the id of this node
   * @param nanoTime a monotonic clock
   */
  public Tracer(String node, LongSupplier nanoTime) {
    this.node = node;
    this.nanoTime = nanoTime;
  }

  /** Whether requests are to be timed. */
  public boolean isOn() {
    return !subscriptions.isEmpty();
  }

  /** Never blocks. */
  public void answered(AnsweredRequest request) {
    request.timeline().answered();
    subscriptions.forEach(subscription -> subscription.offer(request));
  }

  /** Fails with {@link AdminException} beyond the limit. */
  synchronized Subscription subscribe(TraceFilter filter) {
    if (subscriptions.size() == SUBSCRIBERS_MAX) {
      throw new AdminException(
          503, "SlowDown", "the node has " + SUBSCRIBERS_MAX + " traces already");
    }
    var subscription = new Subscription(filter);
    subscriptions.add(subscription);
    return subscription;
  }

  /** The requests for one subscriber. */
  final class Subscription implements AutoCloseable {
    private final TraceFilter filter;
    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();
    private final AtomicLong dropped = new AtomicLong();

    private Subscription(TraceFilter filter) {
      this.filter = filter;
    }

    private void offer(AnsweredRequest request) {
      if (!filter.selects(request)
          || (request.timeline().isQuietFor(0) && !filter.isLongEnough(request))) {
        return;
      }
      if (size.incrementAndGet() > WAITING_MAX) {
        size.decrementAndGet();
        dropped.incrementAndGet();
      } else {
        waiting.add(new Waiting(request, nanoTime.getAsLong()));
      }
    }

    /** Takes the requests whose calls have ended or are overdue. For one thread. */
    List<TraceEvent> poll() {
      var events = new ArrayList<TraceEvent>();
      long now = nanoTime.getAsLong();
      var all = waiting.iterator();
      // Requests may arrive as fast as they are taken.
      for (int left = size.get(); left > 0 && all.hasNext(); left--) {
        var next = all.next();
        if (next.request().timeline().isQuietFor(QUIET.toNanos())
            || now - next.since() >= OVERTAKEN_MAX.toNanos()) {
          all.remove();
          size.decrementAndGet();
          if (filter.isLongEnough(next.request())) {
            events.add(next.request().event(node));
          }
        }
      }
      long lost = dropped.getAndSet(0);
      if (lost > 0) {
        events.add(new TraceEvent.Dropped(node, lost));
      }
      return events;
    }

    @Override
    public void close() {
      subscriptions.remove(this);
    }
  }
}
