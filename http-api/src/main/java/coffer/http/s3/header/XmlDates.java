package coffer.http.s3.header;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** The date format of S3's XML with milliseconds. */
public final class XmlDates {
  private static final DateTimeFormatter MILLIS =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  private XmlDates() {}

  /** Formats a date, for example {@code 2026-01-01T00:05:00.000Z}. */
  public static String millis(Instant time) {
    return MILLIS.format(time);
  }
}
