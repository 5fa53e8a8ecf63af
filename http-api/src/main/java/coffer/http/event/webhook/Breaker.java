package coffer.http.event.webhook;

import coffer.stage.Backoff;
import java.time.Duration;

/**
 * A circuit breaker: after a failure it lets one request through at a time, with growing pauses,
 * until it is reset. Times are monotonic nanoseconds. For one thread.
 */
final class Breaker {
  private static final Backoff PAUSE = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2));

  private int requests;
  private int pauses;
  private long until;

  /** The requests that have begun and not ended. */
  int requests() {
    return requests;
  }

  boolean admits(long now) {
    return pauses == 0 || requests == 0 && now - until >= 0;
  }

  void begun() {
    requests++;
  }

  void ended() {
    requests--;
  }

  /** Requests that fail within one pause count once. */
  void trip(long now) {
    if (pauses == 0 || now - until >= 0) {
      until = now + PAUSE.pause(pauses++).toNanos();
    }
  }

  void reset() {
    pauses = 0;
  }
}
