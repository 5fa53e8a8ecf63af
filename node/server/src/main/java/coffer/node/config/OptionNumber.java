package coffer.node.config;

import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** A numeric command line option. */
public final class OptionNumber {
  private static final int PORT_MAX = 65_535;

  private OptionNumber() {}

  /** Parses a TCP port; 0 for any free port. */
  public static OptionalInt port(String option, @Nullable String text) {
    return within(option, text, 0, PORT_MAX);
  }

  /**
   * @param text null if the option was not given, for an empty result
   * @throws StartException for anything but a number from {@code min} to {@code max}
   */
  public static OptionalInt within(String option, @Nullable String text, int min, int max) {
    return text == null ? OptionalInt.empty() : OptionalInt.of(parse(option, text, min, max));
  }

  static int parse(String option, String text, int min, int max) {
    try {
      int number = Integer.parseInt(text.strip());
      if (number >= min && number <= max) {
        return number;
      }
    } catch (NumberFormatException notANumber) {
      // Reported below.
    }
    throw new StartException(
        option + " needs a number from " + min + " to " + max + ", not " + text);
  }
}
