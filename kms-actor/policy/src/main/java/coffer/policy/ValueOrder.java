package coffer.policy;

import coffer.policy.ConditionOperator.Comparison;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;

/** The comparison of numbers and dates, which policies and requests hold as text. */
final class ValueOrder {
  /**
   * Exponents are rejected and the length is limited: comparing 1e999999999 would exhaust memory.
   */
  private static final int DIGITS_MAX = 30;

  private static final int EPOCH_DIGITS_MAX = 11;
  private static final int DAY_CHARACTERS = 10;
  private static final int NUMBER_STEPS = 200;

  /** The parser refuses a wrong date with an exception. */
  private static final int DATE_STEPS = 4000;

  private ValueOrder() {}

  /**
   * @param sign the test of the comparison's sign, the request's value on the left and {@code
   *     value} on the right
   */
  static Optional<Comparison> ofNumber(String value, IntPredicate sign) {
    return number(value)
        .map(
            limit ->
                Comparison.parsing(
                    NUMBER_STEPS,
                    given -> number(given).filter(n -> sign.test(n.compareTo(limit))).isPresent()));
  }

  /** The same for dates in ISO 8601 or in seconds since 1970. */
  static Optional<Comparison> ofDate(String value, IntPredicate sign) {
    return date(value)
        .map(
            limit ->
                Comparison.parsing(
                    DATE_STEPS,
                    given -> date(given).filter(d -> sign.test(d.compareTo(limit))).isPresent()));
  }

  private static Optional<BigDecimal> number(String text) {
    int start = text.startsWith("-") ? 1 : 0;
    int point = text.indexOf('.');
    boolean fine =
        point < 0
            ? isDigits(text, start, text.length(), DIGITS_MAX)
            : isDigits(text, start, point, DIGITS_MAX)
                && isDigits(text, point + 1, text.length(), DIGITS_MAX);
    return fine ? Optional.of(new BigDecimal(text)) : Optional.empty();
  }

  private static Optional<Instant> date(String text) {
    try {
      if (isDigits(text, 0, text.length(), EPOCH_DIGITS_MAX)) {
        return Optional.of(Instant.ofEpochSecond(Long.parseLong(text)));
      }
      if (text.length() == DAY_CHARACTERS) {
        return Optional.of(LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant());
      }
      return Optional.of(OffsetDateTime.parse(text.toUpperCase(Locale.ROOT)).toInstant());
    } catch (DateTimeException notOne) {
      return Optional.empty();
    }
  }

  private static boolean isDigits(String text, int from, int to, int max) {
    if (from >= to || to - from > max) {
      return false;
    }
    for (int at = from; at < to; at++) {
      if (text.charAt(at) < '0' || text.charAt(at) > '9') {
        return false;
      }
    }
    return true;
  }
}
