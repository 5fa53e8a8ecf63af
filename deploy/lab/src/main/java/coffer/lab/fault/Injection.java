package coffer.lab.fault;

import java.time.Duration;
import java.util.Optional;

/**
 * A fault and how long it lasts.
 *
 * @param duration empty if it lasts until the lab is healed
 */
public record Injection(Fault fault, Optional<Duration> duration) {
  public Injection {
    if (duration.filter(length -> length.compareTo(Duration.ZERO) <= 0).isPresent()) {
      throw new IllegalArgumentException("a fault must last longer than 0s");
    }
  }

  /** Returns the text that {@link FaultSyntax} reads. */
  @Override
  public String toString() {
    return fault.text() + duration.map(length -> " for " + TimeText.of(length)).orElse("");
  }
}
