package coffer.clients;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** A clock that runs with the system's, at a distance that a test sets. */
final class ShiftedClock implements InstantSource {
  private volatile Duration ahead = Duration.ZERO;

  void set(Duration ahead) {
    this.ahead = ahead;
  }

  @Override
  public Instant instant() {
    return Instant.now().plus(ahead);
  }
}
