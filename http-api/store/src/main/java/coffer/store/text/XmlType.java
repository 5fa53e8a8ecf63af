package coffer.store.text;

import coffer.store.StoreException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;

/**
 * The types of text content, as in XML Schema part 2. Leading and trailing white space is ignored,
 * except in strings.
 */
public sealed interface XmlType {

  /** Any text, verbatim. */
  XmlType STRING = new Words();

  /**
   * {@code true}, {@code false}, {@code 1} or {@code 0}; normalized to {@code true} or {@code
   * false}.
   */
  XmlType BOOLEAN = new Flag(false);

  /** A Boolean whose words may be in any case. */
  XmlType BOOLEAN_IN_ANY_CASE = new Flag(true);

  /** A 32-bit integer; further limits are up to the operation. */
  XmlType INT = new Whole(Integer.MIN_VALUE, Integer.MAX_VALUE);

  /** A 64-bit integer. */
  XmlType LONG = new Whole(Long.MIN_VALUE, Long.MAX_VALUE);

  /** {@code 2026-01-01} or {@code 2026-01-01T00:00:00Z}. */
  XmlType DATE = new Day();

  /** One of the given words. */
  static XmlType oneOf(String... words) {
    return new OneOf(List.of(words));
  }

  /** Validates and normalizes a value; fails with MalformedXML. */
  String read(String element, String text);

  /** See {@link #STRING}. */
  record Words() implements XmlType {
    @Override
    public String read(String element, String text) {
      return text;
    }
  }

  /** See {@link #BOOLEAN}. */
  record Flag(boolean capitals) implements XmlType {
    @Override
    public String read(String element, String text) {
      var word = text.strip();
      return switch (capitals ? word.toLowerCase(Locale.ROOT) : word) {
        case "true", "1" -> "true";
        case "false", "0" -> "false";
        default -> throw refused(element, word, "true or false");
      };
    }
  }

  /** See {@link #oneOf}. */
  record OneOf(List<String> words) implements XmlType {
    @Override
    public String read(String element, String text) {
      var word = text.strip();
      if (!words.contains(word)) {
        throw refused(element, word, "one of " + String.join(", ", words));
      }
      return word;
    }
  }

  /** See {@link #INT}. */
  record Whole(long min, long max) implements XmlType {
    @Override
    public String read(String element, String text) {
      var digits = text.strip();
      try {
        long number = Long.parseLong(digits);
        if (number >= min && number <= max) {
          return Long.toString(number);
        }
      } catch (NumberFormatException none) {
        // Reported below.
      }
      throw refused(element, digits, "a whole number");
    }
  }

  /** See {@link #DATE}. */
  record Day() implements XmlType {
    @Override
    public String read(String element, String text) {
      var date = text.strip();
      try {
        if (date.indexOf('T') >= 0) {
          OffsetDateTime.parse(date);
        } else {
          LocalDate.parse(date);
        }
        return date;
      } catch (DateTimeException none) {
        throw refused(element, date, "a date like 2026-01-01T00:00:00Z");
      }
    }
  }

  private static StoreException refused(String element, String text, String expected) {
    return XmlSchema.malformed(
        element + " is '" + XmlSchema.quoted(text) + "' and not " + expected);
  }
}
