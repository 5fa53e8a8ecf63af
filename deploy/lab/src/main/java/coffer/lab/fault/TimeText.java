package coffer.lab.fault;

import java.time.Duration;
import java.util.List;

/** The text form of times in faults and scenarios: a number with {@code ms, s, m} or {@code h}. */
public final class TimeText {
  private record Unit(String name, long millis) {}

  /** The longer names first, so that {@code ms} is not read as {@code s}. */
  private static final List<Unit> UNITS =
      List.of(
          new Unit("ms", 1), new Unit("h", 3_600_000), new Unit("m", 60_000), new Unit("s", 1000));

  private static final long MAX_MS = Duration.ofDays(3650).toMillis();

  private TimeText() {}

  /**
   * Reads, for example, {@code 30s}, {@code 1.5s}, {@code +1h} or {@code -250ms}.
   *
   * @throws IllegalArgumentException if it is no time
   */
  public static Duration parse(String text) {
    for (var unit : UNITS) {
      if (text.endsWith(unit.name())) {
        try {
          var number = Double.parseDouble(text.substring(0, text.length() - unit.name().length()));
          var millis = number * unit.millis();
          if (Math.abs(millis) <= MAX_MS) {
            return Duration.ofMillis(Math.round(millis));
          }
        } catch (NumberFormatException wrong) {
          break;
        }
      }
    }
    throw new IllegalArgumentException(text + " is not a duration such as 250ms, 30s, 5m or 1h");
  }

  /** Returns the text of a time, in the largest unit of which it is a whole number. */
  public static String of(Duration time) {
    long millis = time.toMillis();
    return UNITS.stream()
        .filter(unit -> millis % unit.millis() == 0 && millis != 0)
        .max((one, other) -> Long.compare(one.millis(), other.millis()))
        .map(unit -> millis / unit.millis() + unit.name())
        .orElse("0s");
  }
}
