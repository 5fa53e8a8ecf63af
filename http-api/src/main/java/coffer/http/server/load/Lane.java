package coffer.http.server.load;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * The requests of one kind: those in progress, limited by latency and by memory, and the fair queue
 * of the others. Thread-safe; no request runs under its lock.
 */
final class Lane {
  /** The AWS SDK for Java waits 30 s for an answer, and the request still has to be served. */
  static final long WAIT_NANOS_MAX = Duration.ofSeconds(20).toNanos();

  /** Shorter waits are part of ordinary bursts. */
  static final long NOTABLE_WAIT_NANOS = Duration.ofSeconds(1).toNanos();

  /** Long transfers may hold all places for minutes. So long without a departure shows that. */
  private static final long STANDSTILL_NANOS = Duration.ofSeconds(2).toNanos();

  /** Then one more is admitted at this interval, while a step takes less than it. */
  private static final long CREEP_NANOS = Duration.ofSeconds(1).toNanos();

  private static final int RUNNING_FEW = 2;

  /**
   * @param name in metrics
   * @param floor see {@link LatencyLimit}
   * @param bytesMax the memory for all requests in progress
   */
  record Limits(String name, int floor, long bytesMax, int waitingMax) {}

  /**
   * @param threads run requests that have waited
   * @param afterPeriod runs a task {@link Period#SHORTEST} later
   */
  record Scheduler(LongSupplier nanoTime, Executor threads, Executor afterPeriod) {}

  /** The receiver of signs of overload. */
  interface Pressure {
    /** Requests are waiting. Called once in each period, and not under the lane's lock. */
    void measure();

    /** Whether the last measurement is recent, and found the processors busy. */
    boolean isCpuBusy();

    /**
     * A request has waited long, or is refused. Called under the lane's lock.
     *
     * @param memory whether memory is short, rather than the latency too high
     */
    void report(boolean memory, boolean refused);
  }

  /** The figures for metrics. */
  record State(int limit, int running, int waiting, int slow, long refused) {}

  private final Limits limits;
  private final Scheduler scheduler;
  private final Pressure pressure;
  private final LatencyLimit limit;
  private final Share all = new Share();
  private final Period period;
  private final AtomicInteger slow = new AtomicInteger();
  private long bytes;

  /** Transfers that still hold memory, but are no load, since they seem to have slow clients. */
  private int lagging;

  private long entered;
  private long refused;
  private long admittedAt;
  private long leftAt;
  private boolean ticking;
  private long latencyNanos;

  Lane(Limits limits, Scheduler scheduler, Pressure pressure) {
    this.limits = limits;
    this.scheduler = scheduler;
    this.pressure = pressure;
    limit = new LatencyLimit(limits.floor);
    leftAt = scheduler.nanoTime.getAsLong();
    period = new Period(leftAt);
  }

  String name() {
    return limits.name;
  }

  long nanoTime() {
    return scheduler.nanoTime.getAsLong();
  }

  /** The number of transfers that go on without a place. */
  int slowTransfers() {
    return slow.get();
  }

  void countSlow(int more) {
    slow.addAndGet(more);
  }

  /** Whether a request waits for memory. */
  synchronized boolean isContended() {
    return all.waiting() > 0 && !fits(all.next());
  }

  synchronized boolean isHalfFull() {
    return bytes > limits.bytesMax / 2;
  }

  boolean hasSpareCpu() {
    return !pressure.isCpuBusy();
  }

  /**
   * Admits or queues a request. Once it is admitted, {@link #leave} must follow.
   *
   * @param memory the bytes that it holds while it is in progress
   */
  Entry enter(Applicant applicant, long memory) {
    var answers = new ArrayList<Runnable>();
    Entry entry;
    synchronized (this) {
      var share = all.part(applicant.account()).part(applicant.bucket());
      entry = new Entry(applicant, memory, share, entered++, new CompletableFuture<>());
      long now = scheduler.nanoTime.getAsLong();
      if (all.waiting() == 0 && hasPlace(entry) && fits(entry)) {
        start(entry, now);
        entry.admitted().complete(null);
        return entry;
      }
      share.enqueue(entry);
      admit(now, answers);
      if (all.waiting() > limits.waitingMax) {
        refuse(all.surplus(), "too many requests are waiting", answers);
      }
      keepTicking();
    }
    answers.forEach(this::dispatch);
    return entry;
  }

  /**
   * Ends a request that waits for the store.
   *
   * @param steps those that have not been {@linkplain #measured recorded}
   */
  void leave(Entry entry, long steps) {
    var answers = new ArrayList<Runnable>();
    synchronized (this) {
      long now = scheduler.nanoTime.getAsLong();
      entry.share().finish();
      bytes -= entry.bytes();
      leftAt = now;
      period.count(now, -1, steps);
      adjust(now);
      admit(now, answers);
    }
    answers.forEach(this::dispatch);
  }

  /**
   * Counts a transfer that begins or ceases to lag. It runs no request, so any lock may be held.
   */
  synchronized void countLagging(int more) {
    lagging += more;
  }

  /** Admits the requests for which a lagging transfer has made room. */
  void admitWaiting() {
    var answers = new ArrayList<Runnable>();
    synchronized (this) {
      admit(nanoTime(), answers);
    }
    answers.forEach(this::dispatch);
  }

  /** The number of requests that count against the limit by latency. */
  private int loading() {
    return all.running() - lagging;
  }

  /** See {@link Period#count}. */
  synchronized void measured(int moreInStore, long steps) {
    period.count(scheduler.nanoTime.getAsLong(), moreInStore, steps);
  }

  /** A bucket whose zone is down fills the lane with requests that hang. Others still get one. */
  private boolean hasPlace(Entry entry) {
    return loading() < limit.value() * (entry.share().running() == 0 ? 2 : 1);
  }

  /** Slow clients hold memory for hours, so the last eighth is for accounts that have little. */
  private boolean fits(Entry entry) {
    long kept = entry.share().runningInParent() < RUNNING_FEW ? 0 : limits.bytesMax / 8;
    return bytes == 0 || bytes + entry.bytes() <= limits.bytesMax - kept;
  }

  private boolean standsStill(Entry entry, long now) {
    return now - leftAt >= STANDSTILL_NANOS
        && now - admittedAt >= CREEP_NANOS
        && now - entry.applicant().arrivedAt() >= CREEP_NANOS
        && latencyNanos < CREEP_NANOS;
  }

  private void admit(long now, List<Runnable> answers) {
    while (all.waiting() > 0) {
      var next = all.next();
      if (!fits(next) || !(hasPlace(next) || standsStill(next, now))) {
        return;
      }
      start(next, now);
      answers.add(() -> next.admitted().complete(null));
    }
  }

  private void start(Entry entry, long now) {
    entry.share().start(entry);
    bytes += entry.bytes();
    admittedAt = now;
    period.count(now, 1, 0);
    period.running(loading());
  }

  private void refuse(Entry entry, String why, List<Runnable> answers) {
    pressure.report(!fits(entry), !entry.applicant().isReturning());
    // A transfer that finds no place again goes on without one.
    refused += entry.applicant().isReturning() ? 0 : 1;
    drop(entry, "This node is overloaded: " + why + ".", answers);
  }

  private static void drop(Entry entry, String why, List<Runnable> answers) {
    entry.share().remove(entry);
    var slowDown = new S3Exception(S3Error.SlowDown, S3Error.SlowDown.message() + " " + why);
    answers.add(() -> entry.admitted().completeExceptionally(slowDown));
  }

  private void adjust(long now) {
    if (period.isOver(now)) {
      int peak = period.peak();
      latencyNanos = period.end(now, loading());
      limit.update(latencyNanos, peak);
    }
  }

  private void keepTicking() {
    if (!ticking && all.waiting() > 0) {
      ticking = true;
      scheduler.afterPeriod.execute(this::tick);
    }
  }

  private void tick() {
    pressure.measure();
    var answers = new ArrayList<Runnable>();
    synchronized (this) {
      long now = scheduler.nanoTime.getAsLong();
      var waiting = new ArrayList<Entry>();
      all.collect(waiting);
      boolean notable = false;
      for (var entry : waiting) {
        long waited = now - entry.applicant().arrivedAt();
        if (entry.applicant().connection().isClosed()) {
          drop(entry, "The client has left.", answers);
        } else if (waited >= WAIT_NANOS_MAX) {
          refuse(entry, "the request has waited too long", answers);
        } else if (waited >= NOTABLE_WAIT_NANOS) {
          notable = true;
        }
      }
      if (notable) {
        pressure.report(!fits(all.next()), false);
      }
      adjust(now);
      admit(now, answers);
      ticking = false;
      keepTicking();
    }
    answers.forEach(this::dispatch);
  }

  /** On another task, since requests that end at once would otherwise nest without limit. */
  private void dispatch(Runnable answer) {
    try {
      scheduler.threads.execute(answer);
    } catch (RejectedExecutionException stopping) {
      answer.run();
    }
  }

  synchronized State state() {
    return new State(limit.value(), all.running(), all.waiting(), slow.get(), refused);
  }
}
