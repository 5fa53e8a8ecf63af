package coffer.node.storage.replica;

import coffer.node.peer.Member;
import coffer.store.HeapShare;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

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

  /** A timer, as {@link coffer.kms.stage.Timeouts#unless}. */
  @FunctionalInterface
  public interface Timer {
    void unless(CompletableFuture<?> end, long nanos, Runnable otherwise);
  }

  private final LongSupplier nanoTime;
  private final Timer timer;
  private final long laggingBytesMax;
  private final AtomicLong laggingBytes = new AtomicLong();
  private final RecentTimes all = new RecentTimes();
  private final Map<String, Pace> paces = new ConcurrentHashMap<>();

  /** How a node has lately taken pieces. */
  private static final class Pace {
    private final RecentTimes calls = new RecentTimes();
    private final Deque<Long> lateAt = new ArrayDeque<>();
    private volatile long answeredAt;
    private volatile long patientFrom;

    Pace(long now) {
      answeredAt = now;
      patientFrom = now;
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

    boolean isKnown(long now) {
      return calls.hasMedian() && now - answeredAt < IMPATIENCE.toNanos();
    }
  }

  public Stragglers(LongSupplier nanoTime, Timer timer) {
    this(nanoTime, timer, HeapShare.LAGGING.bytes());
  }

  /**
   * @param laggingBytesMax the memory for chunks that only stragglers need
   */
  Stragglers(LongSupplier nanoTime, Timer timer, long laggingBytesMax) {
    this.nanoTime = nanoTime;
    this.timer = timer;
    this.laggingBytesMax = laggingBytesMax;
  }

  Timer timer() {
    return timer;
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

  /** Whether most writes to the node are slow, while those to most of the others are not. */
  public boolean isSlow(Member node) {
    long now = nanoTime.getAsLong();
    var pace = paces.get(node.nodeId());
    long usual = pace == null || !pace.isKnown(now) ? 0 : pace.calls.medianNanos();
    if (usual < PATIENCE.toNanos()) {
      return false;
    }
    var others =
        paces.values().stream()
            .filter(other -> !other.equals(pace) && other.isKnown(now))
            .mapToLong(other -> other.calls.medianNanos())
            .sorted()
            .toArray();
    // One other node would be this one, which is always faster.
    return others.length > 1 && usual > SLOW_FACTOR * others[others.length / 2];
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
      pace.calls.add(now - calledAt);
      pace.answeredAt = now;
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
      long slow = slowNanos();
      boolean patient = now - pace.patientFrom >= 0;
      if ((last || !patient) && watch.isDone()) {
        watch = new CompletableFuture<>();
        long doubling = Math.max(Math.max(LATE_MIN.toNanos(), slow), now - begun - waitedNanos);
        timer.unless(watch, doubling, () -> pace.late(nanoTime.getAsLong()));
      }
      if (!patient) {
        return false;
      }
      long left = Math.max(PATIENCE.toNanos(), slow) + (now - begun) / 2 - waitedNanos;
      if (left <= 0) {
        pace.exhaust(now);
        return false;
      }
      wait = new CompletableFuture<>();
      waitBegun = now;
      timer.unless(
          wait,
          Math.min(left, Math.max(WAIT_MAX.toNanos(), slow)),
          () -> {
            pace.exhaust(nanoTime.getAsLong());
            tooLate.run();
          });
      return true;
    }

    /** Ends the wait, if there is one. */
    public void end() {
      if (wait.complete(null)) {
        waitedNanos += nanoTime.getAsLong() - waitBegun;
      }
    }
  }
}
