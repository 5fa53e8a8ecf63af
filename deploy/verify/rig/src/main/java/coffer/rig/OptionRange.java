package coffer.rig;

import java.time.Duration;

/** The range check of numeric options. */
final class OptionRange {
  private OptionRange() {}

  /**
   * Returns the value.
   *
   * @throws IllegalArgumentException if it is not from 1 to {@code max}
   */
  static int check(String option, int value, int max) {
    if (value < 1 || value > max) {
      throw new IllegalArgumentException(option + " is from 1 to " + max);
    }
    return value;
  }

  /** As {@link #check}, but 0 is allowed. */
  static void checkOrNone(String option, int value, int max) {
    if (value < 0 || value > max) {
      throw new IllegalArgumentException(option + " is from 0 to " + max);
    }
  }

  /**
   * Returns the duration that {@code --minutes} gives.
   *
   * @throws IllegalArgumentException if it is not positive
   */
  static Duration minutes(double minutes) {
    if (!(minutes > 0 && minutes <= 100_000)) {
      throw new IllegalArgumentException("--minutes must be above 0");
    }
    return Duration.ofMillis(Math.round(minutes * 60_000));
  }
}
