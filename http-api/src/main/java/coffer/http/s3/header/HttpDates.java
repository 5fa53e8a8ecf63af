package coffer.http.s3.header;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The date formats of S3's headers and XML, which have a resolution of one second. */
public final class HttpDates {
  private static final DateTimeFormatter RFC_1123 =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /**
   * The accepted formats: those of RFC 9110, section 5.6.7, including the two obsolete ones, and
   * ISO 8601.
   */
  private static final List<DateTimeFormatter> FORMATS =
      List.of(
          DateTimeFormatter.RFC_1123_DATE_TIME,
          DateTimeFormatter.ISO_OFFSET_DATE_TIME,
          obsolete("EEEE, dd-MMM-yy HH:mm:ss 'GMT'"),
          obsolete("EEE MMM ppd HH:mm:ss yyyy"));

  private HttpDates() {}

  private static DateTimeFormatter obsolete(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).withZone(ZoneOffset.UTC);
  }

  /** Formats a date for headers, for example {@code Sat, 21 Nov 2026 06:00:00 GMT}. */
  public static String header(Instant time) {
    return RFC_1123.format(time);
  }

  /** Formats a date for XML, for example {@code 2026-11-21T06:00:00.000Z}. */
  public static String xml(Instant time) {
    // A DateTimeFormatter takes ten times as long, and a listing contains a thousand dates.
    var utc = LocalDateTime.ofEpochSecond(time.getEpochSecond(), 0, ZoneOffset.UTC);
    var text = new StringBuilder(24).append(utc.toLocalDate()).append('T');
    twoDigits(text, utc.getHour()).append(':');
    twoDigits(text, utc.getMinute()).append(':');
    return twoDigits(text, utc.getSecond()).append(".000Z").toString();
  }

  private static StringBuilder twoDigits(StringBuilder text, int number) {
    return text.append((char) ('0' + number / 10)).append((char) ('0' + number % 10));
  }

  public static Instant seconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS);
  }

  /** Parses a date in any of the {@link #FORMATS}; empty if it is invalid. */
  public static Optional<Instant> parse(String text) {
    var stripped = text.strip();
    for (var form : FORMATS) {
      try {
        return Optional.of(Instant.from(form.parse(stripped)));
      } catch (DateTimeException other) {
        // try the next format
      }
    }
    return Optional.empty();
  }
}
