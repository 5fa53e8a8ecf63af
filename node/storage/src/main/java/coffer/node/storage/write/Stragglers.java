package coffer.node.storage.write;

import coffer.node.peer.Member;
import coffer.node.storage.TimeLimits;
import coffer.node.storage.piece.RecentTimes;
import coffer.store.HeapShare;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * The patience with pieces that fall behind the quorum. On a busy cluster each does now and then,
 * and to drop it would add the work of repair to the load; so the blob waits, the longer the slower
 * all writes are. A node or drive that is slow or hangs must not set the pace: its node exhausts
 * the patience, and gets none until its pieces have been on time for a while. Safe for use by
 * several threads.
 */
public final class Stragglers {
  /** A blob waits this long for a piece in total, and further for half of its own time. */
  public static final Duration PATIENCE = Duration.ofMillis(500);

  /** Limit of a single wait. */
  static final Duration WAIT_MAX = Duration.ofSeconds(1);

  /** How long nobody waits for a node that has exhausted the patience. */
  public static final Duration IMPATIENCE = Duration.ofSeconds(10);

  /** So many pieces that double their blobs' time, within {@link #IMPATIENCE}, also exhaust it. */
  public static final int LATE_MAX = 3;

  /** A shorter delay never counts as doubling. */
  private static final Duration LATE_MIN = Duration.ofMillis(50);

  /** A call is slow if it takes so many times as long as the others. */
  private static final int SLOW_FACTOR = 8;

  /** A blob may wait for a node so many times as long as the longest calls to the others. */
  private static final int TAIL_FACTOR = 4;

  /** The others' longest calls raise the limits to this at most, which is half a call's timeout. */
  private static final Duration TAIL_MAX = Duration.ofSeconds(5);

  private final LongSupplier nanoTime;
  private final TimeLimits timer;
  private final long laggingBytesMax;
  private final AtomicLong laggingBytes = new AtomicLong();
  private final RecentTimes all = new RecentTimes();
  private final Map<String, Pace> paces = new ConcurrentHashMap<>();

  /** How a node has lately taken pieces. */
  private static final class Pace {
    private final RecentTimes calls = new RecentTimes();

    private volatile long answeredAt;
    private volatile long patientFrom;

    @GuardedBy("this")
    private final Deque<Long> lateAt = new ArrayDeque<>();

    @GuardedBy("this")
    private long longest;

    @GuardedBy("this")
    private long longestAt;

    Pace(long now) {
      answeredAt = now;
      patientFrom = now;
    }

    synchronized void answered(long nanos, long now) {
      calls.add(nanos);
      answeredAt = now;
      if (nanos >= longestNanos(now)) {
        longest = nanos;
        longestAt = now;
      }
    }

    /** The time of its longest call lately. It fades to zero within {@link #IMPATIENCE}. */
    synchronized long longestNanos(long now) {
      return (long)
          (longest * Math.clamp(1 - (double) (now - longestAt) / IMPATIENCE.toNanos(), 0, 1));
    }

    void exhaust(long now) {
      patientFrom = now + IMPATIENCE.toNanos();
    }

    synchronized void late(long now) {
      lateAt.add(now);
      if (lateAt.size() == LATE_MAX && now - lateAt.remove() < IMPATIENCE.toNanos()) {
        exhaust(now);
      }
    }

    boolean isPatient(long now) {
      return now - patientFrom >= 0;
    }

    boolean isKnown(long now) {
      return calls.hasMedian() && now - answeredAt < IMPATIENCE.toNanos();
    }
  }

  public Stragglers(LongSupplier nanoTime, TimeLimits timer) {
    this(nanoTime, timer, HeapShare.LAGGING.bytes());
  }

  /**
   * @param laggingBytesMax the memory for cells that only stragglers need
   */
  Stragglers(LongSupplier nanoTime, TimeLimits timer, long laggingBytesMax) {
    this.nanoTime = nanoTime;
    this.timer = timer;
    this.laggingBytesMax = laggingBytesMax;
  }

  /** Counts memory that only stragglers need; negative when they no longer do. */
  void lagging(long moreBytes) {
    laggingBytes.addAndGet(moreBytes);
  }

  boolean hasRoomFor(long bytes) {
    return laggingBytes.get() + bytes <= laggingBytesMax;
  }

  /** The time that a call may take under the present load without being slow. */
  public long slowNanos() {
    return SLOW_FACTOR * all.medianNanos();
  }

  /**
   * As {@link #slowNanos()}, for one node. Busy processors hold up some calls to every node for far
   * longer than the median. So a multiple of the other nodes' longest calls is not slow either.
   */
  private long slowNanos(Pace pace, int multiple) {
    long now = nanoTime.getAsLong();
    var others = ofOthers(pace, now, other -> other.longestNanos(now));
    long tail = others.length == 0 ? 0 : multiple * others[others.length / 2];
    return Math.max(slowNanos(), Math.min(tail, TAIL_MAX.toNanos()));
  }

  /**
   * Runs a task at a limit, unless the end comes first or the load has raised the limit by then.
   *
   * @param passed the part of the limit that is over, in nanoseconds
   */
  private void unless(
      CompletableFuture<Void> end, long passed, long limit, LongSupplier latest, Runnable task) {
    timer.unless(
        end,
        limit - passed,
        () -> {
          long raised = latest.getAsLong();
          if (raised > limit) {
            unless(end, limit, raised, latest, task);
          } else {
            task.run();
          }
        });
  }

  /** A figure of each other node that has answered lately, in ascending order. */
  private long[] ofOthers(Pace pace, long now, ToLongFunction<Pace> figure) {
    return paces.values().stream()
        .filter(other -> !other.equals(pace) && other.isKnown(now))
        .mapToLong(figure)
        .sorted()
        .toArray();
  }

  /** Whether most writes to the node are slow, while those to most of the others are not. */
  public boolean isSlow(Member node) {
    long now = nanoTime.getAsLong();
    var pace = paces.get(node.nodeId());
    if (pace == null || !pace.isKnown(now)) {
      return false;
    }
    long usual = pace.calls.medianNanos();
    if (usual < PATIENCE.toNanos()) {
      return false;
    }
    // One pause of a busy node can hold up most of its latest calls, and the others pause too.
    var others =
        ofOthers(
            pace,
            now,
            other -> Math.max(SLOW_FACTOR * other.calls.medianNanos(), other.longestNanos(now)));
    // One other node would be this one, which is always faster.
    return others.length > 1 && usual > others[others.length / 2];
  }

  /** Whether blobs still wait for the node, and it has just answered one of them. */
  boolean isAwaited(Member node) {
    long now = nanoTime.getAsLong();
    var pace = paces.get(node.nodeId());
    return pace != null
        && pace.isKnown(now)
        && pace.isPatient(now)
        && now - pace.answeredAt < WAIT_MAX.toNanos();
  }

  /** Starts the account of a piece that is being written to this node. */
  public Patience with(Member node) {
    return new Patience(paces.computeIfAbsent(node.nodeId(), _ -> new Pace(nanoTime.getAsLong())));
  }

  /** The waits of one blob for one piece. Not thread-safe. */
  public final class Patience {
    private final Pace pace;
    private final long begun = nanoTime.getAsLong();
    private CompletableFuture<Void> wait = CompletableFuture.completedFuture(null);

    /** Ends with the answer that is overdue, even if nobody waits for it. */
    private CompletableFuture<Void> watch = CompletableFuture.completedFuture(null);

    private long calledAt;
    private long waitBegun;
    private long waitedNanos;

    private Patience(Pace pace) {
      this.pace = pace;
    }

    /** Notes the start of a call. */
    public void called() {
      calledAt = nanoTime.getAsLong();
    }

    /** Notes the end of the call, and ends the wait for it. A call behind it counts from now. */
    public void answered() {
      long now = nanoTime.getAsLong();
      all.add(now - calledAt);
      pace.answered(now - calledAt, now);
      calledAt = now;
      watch.complete(null);
      end();
    }

    /**
     * Begins a wait for the piece, or continues it.
     *
     * @param last whether the blob waits for nothing else
     * @param tooLate runs on another thread, unless the wait {@linkplain #end ends} in time
     * @return false when the piece is not waited for
     */
    public boolean await(boolean last, Runnable tooLate) {
      if (!wait.isDone()) {
        return true;
      }
      long now = nanoTime.getAsLong();
      boolean patient = pace.isPatient(now);
      if ((last || !patient) && watch.isDone()) {
        watch = new CompletableFuture<>();
        long doubling = Math.max(LATE_MIN.toNanos(), now - begun - waitedNanos);
        LongSupplier late = () -> Math.max(doubling, slowNanos(pace, 1));
        unless(watch, 0, late.getAsLong(), late, () -> pace.late(nanoTime.getAsLong()));
      }
      if (!patient) {
        return false;
      }
      long earned = (now - begun) / 2 - waitedNanos;
      long limit = waitNanos(earned);
      if (limit <= 0) {
        pace.exhaust(now);
        return false;
      }
      wait = new CompletableFuture<>();
      waitBegun = now;
      unless(
          wait,
          0,
          limit,
          () -> waitNanos(earned),
          () -> {
            pace.exhaust(nanoTime.getAsLong());
            tooLate.run();
          });
      return true;
    }

    /**
     * The limit of a wait under the present load. Any thread may ask.
     *
     * @param earned half of the blob's time so far, less its earlier waits
     */
    private long waitNanos(long earned) {
      long slow = slowNanos(pace, TAIL_FACTOR);
      return Math.min(
          Math.max(PATIENCE.toNanos(), slow) + earned, Math.max(WAIT_MAX.toNanos(), slow));
    }

    /** Ends the wait, if there is one. */
    public void end() {
      if (wait.complete(null)) {
        waitedNanos += nanoTime.getAsLong() - waitBegun;
      }
    }
  }
}
