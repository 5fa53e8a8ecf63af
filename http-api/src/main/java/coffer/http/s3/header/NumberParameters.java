package coffer.http.s3.header;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.text.Ascii;
import java.util.Map;
import java.util.Optional;

/**
 * Parser of numeric parameters. It accepts only digits and limited values; others fail with
 * InvalidArgument.
 */
public final class NumberParameters {
  /** The maximum part number, and number of parts of an object. */
  static final int MAX_PARTS = 10_000;

  /** Maximum number of entries per page of a listing. */
  static final int MAX_PAGE = 1000;

  private NumberParameters() {}

  public static long atLeastZero(String name, String text) {
    return parse(text)
        .orElseThrow(
            () -> invalid(name, text, "Argument " + name + " must be an integer not below 0."));
  }

  public static int partNumber(String text) {
    return parse(text)
        .filter(number -> number >= 1 && number <= MAX_PARTS)
        .map(Math::toIntExact)
        .orElseThrow(
            () ->
                invalid(
                    "partNumber",
                    text,
                    "Part number must be an integer between 1 and 10000, inclusive"));
  }

  /** Parses a page size: 0 to 1,000. Greater values, and an absent one, mean 1,000. */
  public static int pageSize(String name, Optional<String> text) {
    return text.filter(value -> !value.isEmpty())
        .map(value -> (int) Math.min(upToInt(name, value), MAX_PAGE))
        .orElse(MAX_PAGE);
  }

  /** Parses a part number marker; 0 if absent. */
  public static int marker(String name, Optional<String> text) {
    return text.filter(value -> !value.isEmpty())
        .map(value -> (int) upToInt(name, value))
        .orElse(0);
  }

  public static S3Exception invalid(String name, String value, String message) {
    return new S3Exception(
        S3Error.InvalidArgument, message, Map.of("ArgumentName", name, "ArgumentValue", value));
  }

  private static long upToInt(String name, String text) {
    return parse(text)
        .filter(number -> number <= Integer.MAX_VALUE)
        .orElseThrow(
            () ->
                invalid(
                    name,
                    text,
                    "Argument " + name + " must be an integer between 0 and 2147483647"));
  }

  private static Optional<Long> parse(String text) {
    if (text.isEmpty() || text.length() > 19 || !Ascii.only(text, Ascii::isDigit)) {
      return Optional.empty();
    }
    try {
      return Optional.of(Long.valueOf(text));
    } catch (NumberFormatException beyondLong) {
      return Optional.empty();
    }
  }
}
