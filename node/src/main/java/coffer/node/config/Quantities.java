package coffer.node.config;

import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Sizes and ages on the command line. */
public final class Quantities {
  private static final long DAY_S = 86_400;

  private Quantities() {}

  /** {@code 50MiB}, {@code 50M}; for bytes, a number alone. */
  public static long bytes(String option, String text) {
    return number(
        option,
        text,
        "a size, for example 50MiB",
        unit ->
            switch (unit) {
              case "", "b" -> 1L;
              case "k", "kib" -> 1L << 10;
              case "m", "mib" -> 1L << 20;
              case "g", "gib" -> 1L << 30;
              case "t", "tib" -> 1L << 40;
              case "tb" -> 1_000_000_000_000L;
              case "kb" -> 1_000L;
              case "mb" -> 1_000_000L;
              case "gb" -> 1_000_000_000L;
              default -> null;
            });
  }

  /** {@code 30d}, {@code 12h}, {@code 8w}. */
  public static Duration age(String option, String text) {
    return duration(option, text, "an age in h, d or w, for example 30d");
  }

  /** {@code 30s}, {@code 2min}. */
  public static Duration duration(String option, String text) {
    return duration(option, text, "a duration in s or min, for example 30s");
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
