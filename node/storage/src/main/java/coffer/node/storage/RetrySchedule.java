package coffer.node.storage;

import coffer.stage.Backoff;
import java.time.Duration;

/** Says when periodic work should try something again. The first attempt is due at once. */
public final class RetrySchedule {
  private final Backoff backoff;
  private Duration pause = Duration.ZERO;
  private long lastAttemptNanos = System.nanoTime();

  public RetrySchedule(Backoff backoff) {
    this.backoff = backoff;
  }

  public synchronized boolean isDue() {
    return sinceLastAttempt().compareTo(pause) >= 0;
  }

  /** Notes an attempt. The pauses grow, and start over after a long time without an attempt. */
  public synchronized void postpone() {
    boolean startsOver = sinceLastAttempt().compareTo(backoff.longest().multipliedBy(2)) > 0;
    pause = backoff.after(startsOver ? Duration.ZERO : pause);
    lastAttemptNanos = System.nanoTime();
  }

  /** Makes the next attempt due at once. */
  public synchronized void reset() {
    pause = Duration.ZERO;
  }

  private Duration sinceLastAttempt() {
    return Duration.ofNanos(System.nanoTime() - lastAttemptNanos);
  }
}
