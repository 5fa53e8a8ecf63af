package coffer.http.event.webhook;

import java.time.Duration;

/** Pauses that double. */
record Backoff(Duration first, Duration longest) {
  private static final int DOUBLINGS_MAX = 20;

  /**
   * @param before how many pauses there have been in a row
   */
  long nanos(int before) {
    return Math.min(first.toNanos() << Math.min(before, DOUBLINGS_MAX), longest.toNanos());
  }
}
