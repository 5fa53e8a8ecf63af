package coffer.node.runtime.pace;

/** What a window of the clients' requests says about background work, and the rate that follows. */
sealed interface Headroom {
  /** Rates halve at once and recover in three windows, so most windows are good ones. */
  double GROWTH = 1.25;

  /** A rate that the work does not use proves nothing about a higher one. */
  double USED_SHARE_MIN = 0.7;

  /** There are no clients. */
  record Idle() implements Headroom {}

  /** There are clients, and nobody knows how fast they would be served without the work. */
  record Unmeasured() implements Headroom {}

  /** The window says nothing new. */
  record Unchanged() implements Headroom {}

  /** Clients wait so many times as long as they did without the work. */
  record Slowdown(double factor) implements Headroom {}

  /**
   * The rate for the next window; all in bytes per second.
   *
   * @param rate what the work was allowed in this window
   * @param used what it took
   */
  default long next(Work work, Rates range, long rate, long used) {
    return range.nearest(
        switch (this) {
          case Idle idle -> range.cap();
          case Unmeasured unmeasured -> range.floor();
          case Unchanged unchanged -> rate;
          case Slowdown(var factor) when factor > work.slowdownMax() -> Math.min(rate, used) / 2;
          case Slowdown borne -> used < rate * USED_SHARE_MIN ? rate : (long) (rate * GROWTH);
        });
  }
}
