package coffer.node.config;

import java.time.Duration;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sizes and ages on the command line. */
public final class Quantities {
  private static final long DAY_S = 86_400;
  private static final String NONE = "none";

  /** No sign, no exponent, and a fraction only with a unit. */
  private static final Pattern SIZE = Pattern.compile("[0-9]+|[0-9][0-9,.]{0,30} *[A-Za-z]+");

  private static final Pattern LATENCY = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,3})?) *(m?s)");

  private Quantities() {}

  /** A size above 0: {@code 50MiB}, {@code 1.5 TiB}, {@code 7.68TB}; for bytes, a number alone. */
  public static long bytes(String option, String text) {
    return size(option, text, text, 1);
  }

  /** A size per second, with or without {@code /s}. */
  public static long rate(String option, String text) {
    return size(option, text, text.replaceFirst("/s$", ""), 1);
  }

  /** A limit of bytes, which may be 0; empty for {@code none}. */
  public static OptionalLong byteLimit(String option, String text) {
    return text.equals(NONE) ? OptionalLong.empty() : OptionalLong.of(size(option, text, text, 0));
  }

  /** A limit of a count, which may be 0; empty for {@code none}. */
  public static OptionalLong countLimit(String option, String text) {
    if (text.equals(NONE)) {
      return OptionalLong.empty();
    }
    if (!text.matches("[0-9]{1,18}|[1-9][0-9]{0,2}(,[0-9]{3}){1,5}")) {
      throw new StartException(option + " needs a whole number or none, not " + text);
    }
    return OptionalLong.of(Long.parseLong(text.replace(",", "")));
  }

  private static long size(String option, String written, String size, long min) {
    var plain = size.strip();
    long bytes = SIZE.matcher(plain).matches() ? Units.bytes(plain).orElse(-1) : -1;
    if (bytes < min) {
      throw new StartException(option + " needs a size, for example 50MiB, not " + written);
    }
    return bytes;
  }

  /** {@code 30d}, {@code 12h}, {@code 8w}. */
  public static Duration age(String option, String text) {
    return duration(option, text, "an age in h, d or w, for example 30d");
  }

  /** {@code 30s}, {@code 2min}. */
  public static Duration duration(String option, String text) {
    return duration(option, text, "a duration in s or min, for example 30s");
  }

  /** {@code 250ms}, {@code 1.5s}, {@code 2min}; rounded to milliseconds. */
  public static Duration latency(String option, String text) {
    var parts = LATENCY.matcher(text.strip());
    if (!parts.matches()) {
      return duration(option, text, "a duration in ms, s or min, for example 250ms");
    }
    int unit = parts.group(2).equals("s") ? 1000 : 1;
    return Duration.ofMillis(Math.round(Double.parseDouble(parts.group(1)) * unit));
  }

  private static Duration duration(String option, String text, String expected) {
    return Duration.ofSeconds(
        number(
            option,
            text,
            expected,
            unit ->
                switch (unit) {
                  case "s" -> 1L;
                  case "m", "min" -> 60L;
                  case "h" -> 3_600L;
                  case "d" -> DAY_S;
                  case "w" -> 7 * DAY_S;
                  default -> null;
                }));
  }

  /** The factor of a unit. */
  @FunctionalInterface
  private interface Unit {
    @Nullable Long factor(String unit);
  }

  private static long number(String option, String text, String expected, Unit units) {
    var plain = text.strip().toLowerCase(Locale.ROOT);
    int digits = 0;
    while (digits < plain.length() && Character.isDigit(plain.charAt(digits))) {
      digits++;
    }
    var factor = units.factor(plain.substring(digits).strip());
    if (digits > 0 && digits <= 12 && factor != null) {
      long number = Long.parseLong(plain.substring(0, digits));
      if (number > 0 && number <= Long.MAX_VALUE / factor) {
        return number * factor;
      }
    }
    throw new StartException(option + " needs " + expected + ", not " + text);
  }
}
