package coffer.node.runtime.clock;

import java.time.Duration;

/** The readable form of durations, in their two largest units. */
public final class DurationText {
  private DurationText() {}

  /** For example {@code 8 d 2 h}, {@code 20 min}, {@code 0 min}. */
  public static String text(long millis) {
    var span = Duration.ofMillis(millis);
    if (span.toDays() > 0) {
      return span.toDays() + " d " + span.toHoursPart() + " h";
    }
    return (span.toHours() > 0 ? span.toHours() + " h " : "") + span.toMinutesPart() + " min";
  }
}
