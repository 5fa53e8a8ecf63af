package coffer.bench.option;

import java.util.Arrays;
import java.util.List;

/** The range check of numeric options. */
public final class NumberRange {
  private NumberRange() {}

  /**
   * Returns the number.
   *
   * @throws IllegalArgumentException if it is out of range
   */
  public static int check(String option, int number, int min, int max) {
    if (number < min || number > max) {
      throw new IllegalArgumentException(message(option, Integer.toString(number), min, max));
    }
    return number;
  }

  /**
   * Parses {@code N,N,...}, each from 1.
   *
   * @throws IllegalArgumentException for invalid numbers and those out of range
   */
  public static List<Integer> list(String option, String text, int max) {
    return Arrays.stream(text.split(",", -1)).map(word -> parse(option, word, max)).toList();
  }

  private static int parse(String option, String word, int max) {
    if (!word.matches("[0-9]{1,9}")) {
      throw new IllegalArgumentException(message(option, word, 1, max));
    }
    return check(option, Integer.parseInt(word), 1, max);
  }

  private static String message(String option, String given, int min, int max) {
    return "%s is a number from %d to %d, not %s".formatted(option, min, max, given);
  }
}
