package coffer.store.event.queue;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.queue.Messages.Received;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The consumers that wait for messages at this node. They wait here, woken by this node's replica,
 * and hold no connection to the leader. Of those of one queue only the first asks.
 */
public final class LongPolls implements AutoCloseable {
  /** No entry tells of a message that has become visible again. */
  private static final Duration LOOK_INTERVAL = Duration.ofMillis(250);

  private static final class Line {
    private final Semaphore turn = new Semaphore(1, true);
    private final Semaphore arrivals = new Semaphore(0);

    /** Changed only within the map's computations. */
    private int waiting;

    void wake() {
      if (arrivals.availablePermits() == 0) {
        arrivals.release();
      }
    }
  }

  private final Map<String, Line> lines = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /** Notes that an outbox has got entries. Never blocks. */
  public void wake(String outbox) {
    var line = lines.get(outbox);
    if (line != null) {
      line.wake();
    }
  }

  /**
   * Receives until there are messages or the time is over. Blocks.
   *
   * @param gone whether the consumer has left, so that nothing must be hidden for it
   */
  public Received await(
      String queue, Duration wait, BooleanSupplier gone, Supplier<Received> receive) {
    long deadline = System.nanoTime() + wait.toNanos();
    var received = receive.get();
    if (!received.messages().isEmpty() || wait.isZero()) {
      return received;
    }
    var line = lines.compute(queue, (id, known) -> joined(known == null ? new Line() : known));
    try {
      return inLine(line, deadline, gone, receive);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new StoreException(Failure.UNAVAILABLE);
    } finally {
      lines.computeIfPresent(queue, (id, known) -> --known.waiting == 0 ? null : known);
    }
  }

  private static Line joined(Line line) {
    line.waiting++;
    return line;
  }

  private Received inLine(
      Line line, long deadline, BooleanSupplier gone, Supplier<Received> receive)
      throws InterruptedException {
    if (line.turn.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      try {
        while (!closed && !gone.getAsBoolean()) {
          var received = receive.get();
          long left = deadline - System.nanoTime();
          if (!received.messages().isEmpty()) {
            return received;
          }
          if (left <= 0) {
            break;
          }
          line.arrivals.tryAcquire(Math.min(left, LOOK_INTERVAL.toNanos()), TimeUnit.NANOSECONDS);
        }
      } finally {
        line.turn.release();
      }
    }
    return new Received(List.of(), false);
  }

  /** Ends all waits without a message, so that the node can stop. */
  @Override
  public void close() {
    closed = true;
    lines.values().forEach(Line::wake);
  }
}
