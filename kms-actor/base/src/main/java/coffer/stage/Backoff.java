package coffer.stage;

import java.time.Duration;

/** Pauses between attempts, which double from the first to the longest. */
public record Backoff(Duration first, Duration longest) {
  /**
   * Returns the next pause.
   *
   * @param before how many pauses there have been in a row
   */
  public Duration pause(int before) {
    return limited(first.multipliedBy(1L << Math.clamp(before, 0, 30)));
  }

  /** Returns the pause that follows another, which is zero before the first. */
  public Duration after(Duration last) {
    return limited(last.isZero() ? first : last.multipliedBy(2));
  }

  private Duration limited(Duration pause) {
    return pause.compareTo(longest) < 0 ? pause : longest;
  }
}
