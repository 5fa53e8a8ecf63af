package coffer.stage;

import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Timeouts for large numbers of futures that rarely expire. A tick checks them all, so that a
 * timeout is at most one tick late. While there are few, the ticks at which none is due are left
 * out. {@link CompletableFuture#orTimeout} wakes the timer thread at the start and end of each
 * wait, which costs small requests more than the operation they wait for. Lock-free. The value of a
 * completed future is released at once, its queue entry at the next tick.
 */
public final class Timeouts {
  private static final Logger LOG = LoggerFactory.getLogger(Timeouts.class);

  /** The default instance, up to 50 ms late. */
  public static final Timeouts SHARED = every(50);

  /** An instance for timeouts of a few milliseconds, up to 5 ms late. */
  public static final Timeouts SHORT = every(5);

  /** With more entries than this, no tick is left out, so that the queue stays short. */
  static final int FEW = 64;

  /** The longest time between two ticks while there are entries. */
  static final long REST_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Runs tasks after a delay. */
  interface Timer {
    void after(long nanos, Runnable task);
  }

  private record Wait(CompletableFuture<?> end, long dueNanos, Runnable otherwise) {}

  private final LongSupplier nanoTime;
  private final long tickNanos;
  private final Timer timer;
  private final ConcurrentLinkedQueue<AtomicReference<@Nullable Wait>> waits =
      new ConcurrentLinkedQueue<>();

  /** The earliest tick that is scheduled. Those that it has replaced do nothing. */
  private final AtomicReference<@Nullable Tick> next = new AtomicReference<>();

  private final class Tick implements Runnable {
    private final long dueNanos;

    Tick(long dueNanos) {
      this.dueNanos = dueNanos;
    }

    @Override
    public void run() {
      if (next.compareAndSet(this, null)) {
        tick();
      }
    }
  }

  private static Timeouts every(int millis) {
    return new Timeouts(
        System::nanoTime,
        TimeUnit.MILLISECONDS.toNanos(millis),
        (nanos, task) ->
            CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS).execute(task));
  }

  Timeouts(LongSupplier nanoTime, long tickNanos, Timer timer) {
    this.nanoTime = nanoTime;
    this.tickNanos = tickNanos;
    this.timer = timer;
  }

  /**
   * Fails {@code future} with {@link TimeoutException} unless it completes in time.
   *
   * @return the same future
   */
  public <T> CompletableFuture<T> limit(CompletableFuture<T> future, long nanos) {
    unless(future, nanos, () -> future.completeExceptionally(new TimeoutException()));
    return future;
  }

  /** Runs {@code otherwise}, which must not block, unless {@code end} completes in time. */
  public void unless(CompletableFuture<?> end, long nanos, Runnable otherwise) {
    if (end.isDone()) {
      return;
    }
    var place = new AtomicReference<@Nullable Wait>();
    long now = nanoTime.getAsLong();
    place.set(new Wait(end, now + nanos, otherwise));
    waits.add(place);
    // Values may have a mebibyte; without this, the garbage collector would copy up to a thousand
    // of them per tick.
    end.whenComplete((value, failure) -> place.set(null));
    tickWithin(nanos, now);
  }

  /** Schedules a tick after this time, unless one comes earlier or at most a tick later. */
  private void tickWithin(long nanos, long now) {
    long delay = Math.clamp(nanos, tickNanos, REST_NANOS);
    long latest = Math.clamp(nanos, 0, REST_NANOS) + tickNanos;
    for (var known = next.get();
        known == null || known.dueNanos - now > latest;
        known = next.get()) {
      var tick = new Tick(now + delay);
      if (next.compareAndSet(known, tick)) {
        timer.after(delay, tick);
        return;
      }
    }
  }

  private void tick() {
    long now = nanoTime.getAsLong();
    var overdue = new ArrayList<Wait>();
    int entries = 0;
    long soonest = Long.MAX_VALUE;
    for (var places = waits.iterator(); places.hasNext(); entries++) {
      var wait = places.next().get();
      if (wait == null || wait.end().isDone()) {
        places.remove();
      } else if (wait.dueNanos() - now <= 0) {
        places.remove();
        overdue.add(wait);
      } else {
        soonest = Math.min(soonest, wait.dueNanos() - now);
      }
    }
    // A future that is added meanwhile schedules a tick itself.
    if (entries > FEW || soonest < Long.MAX_VALUE) {
      tickWithin(entries > FEW ? 0 : soonest, now);
    }
    overdue.forEach(Timeouts::expire);
  }

  /** Runs the timeout action; a failure does not affect the other futures. */
  private static void expire(Wait late) {
    try {
      late.otherwise().run();
    } catch (RuntimeException failed) {
      LOG.error("Timeout action failed", failed);
    }
  }
}
