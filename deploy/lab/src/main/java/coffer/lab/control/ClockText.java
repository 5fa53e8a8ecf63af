package coffer.lab.control;

import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

/** The text of an advance of the lab's clock, such as {@code 31d}. */
public final class ClockText {
  private static final Pattern FORM = Pattern.compile("(\\d{1,13})(ms|[smhdy])");
  private static final Map<String, Duration> UNITS =
      Map.of(
          "ms", Duration.ofMillis(1),
          "s", Duration.ofSeconds(1),
          "m", Duration.ofMinutes(1),
          "h", Duration.ofHours(1),
          "d", Duration.ofDays(1),
          "y", Duration.ofDays(365));

  private ClockText() {}

  /**
   * @throws IllegalArgumentException with examples, if the text is no such time
   */
  public static Duration parse(String text) {
    var found = FORM.matcher(text);
    var unit = found.matches() ? UNITS.get(found.group(2)) : null;
    if (unit == null) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a time to advance by, such as 90s, 15m, 2h, 31d or 1y");
    }
    try {
      return unit.multipliedBy(Long.parseLong(found.group(1)));
    } catch (ArithmeticException endless) {
      throw new IllegalArgumentException(text + " is too long", endless);
    }
  }
}
