package coffer.node.storage.drive;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;

/**
 * Decides when a drive gets a trial write. A drive in use gets one every few seconds. One whose
 * content has not changed for minutes gets one an hour, so that it can spin down and does not wear.
 * A question about the store's health counts as use. Times are in nanoseconds. Thread-safe.
 */
final class ProbeSchedule {
  static final Duration IDLE_AFTER = Duration.ofMinutes(5);
  static final Duration IDLE_PAUSE = Duration.ofHours(1);

  private final Duration usualPause;

  @GuardedBy("this")
  private boolean forced = true;

  @GuardedBy("this")
  private long probedAt;

  @GuardedBy("this")
  private long usedAt;

  ProbeSchedule(Duration usualPause) {
    this.usualPause = usualPause;
  }

  /** Makes the next trial write due at once. */
  synchronized void force() {
    forced = true;
  }

  synchronized void used(long now) {
    usedAt = now;
  }

  /** Returns whether a trial write is due, and if so takes it as made. */
  synchronized boolean take(long now) {
    if (forced) {
      usedAt = now;
    }
    var pause = now - usedAt < IDLE_AFTER.toNanos() ? usualPause : IDLE_PAUSE;
    boolean due = forced || now - probedAt >= pause.toNanos();
    if (due) {
      forced = false;
      probedAt = now;
    }
    return due;
  }
}
