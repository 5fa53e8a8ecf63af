package coffer.node.runtime.dispatch;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The watcher that moves tasks away from behind a long-running one: those found unchanged in the
 * same place by two successive checks, unless they were submitted again meanwhile, as the mailbox
 * of a busy actor is. It sleeps while there is nothing to watch, and checks less often while
 * nothing stalls, since each check costs a timer and two thread switches.
 */
final class StalledTaskWatcher implements AutoCloseable {
  /** The places where tasks wait. */
  interface Places {
    /** The task in a place; null for none. */
    @Nullable Runnable in(int place);

    /** A counter that changes just before a task is put in the place. */
    int filled(int place);
  }

  /** The move of a task to another thread, if it is still in its place. */
  @FunctionalInterface
  interface Gift {
    void away(int place, Runnable task);
  }

  /** Number of checks without any task before the watcher sleeps. */
  private static final int QUIET_LOOKS = 3;

  /** Number of checks without a stalled task before the interval grows. */
  static final int CALM_LOOKS = 100;

  /** Factor by which the interval grows. */
  static final int CALM_PAUSES = 4;

  private final long pauseNanos;
  private final Places places;
  private final Gift gift;
  private final @Nullable Runnable[] seen;
  private final int[] seenFilled;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("coffer-left").unstarted(this::run);

  /** Number of checks since a task was moved; used by one thread. */
  private int calm;

  private volatile boolean asleep;
  private volatile boolean closed;

  /**
   * @param number of places without the last one
   * @param pause between two checks while tasks stall
   */
  StalledTaskWatcher(int number, Duration pause, Places places, Gift gift) {
    this.pauseNanos = pause.toNanos();
    this.places = places;
    this.gift = gift;
    this.seen = new @Nullable Runnable[number + 1];
    this.seenFilled = new int[number + 1];
  }

  void start() {
    thread.start();
  }

  /** Call after a task was put in a place. */
  void watch() {
    if (asleep) {
      asleep = false;
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    int quiet = 0;
    while (!closed) {
      quiet = check() ? 0 : quiet + 1;
      if (quiet <= QUIET_LOOKS) {
        LockSupport.parkNanos(this, untilNextCheck());
        continue;
      }
      asleep = true;
      // Finds tasks that were submitted just before.
      if (!check()) {
        LockSupport.park(this);
      }
      asleep = false;
      quiet = 0;
    }
  }

  long untilNextCheck() {
    return calm < CALM_LOOKS ? pauseNanos : CALM_PAUSES * pauseNanos;
  }

  /** Runs one check; returns whether there was any task. */
  boolean check() {
    boolean anything = false;
    calm = Math.min(calm + 1, CALM_LOOKS);
    for (int place = 0; place < seen.length; place++) {
      int filled = places.filled(place);
      var there = places.in(place);
      anything |= there != null;
      if (there != null && there == seen[place] && filled == seenFilled[place]) {
        gift.away(place, there);
        there = null;
        calm = 0;
      }
      seen[place] = there;
      seenFilled[place] = filled;
    }
    return anything;
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }
}
