package coffer.http.auth.sigv4;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Headers;
import java.time.DateTimeException;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The date of a signature in the Authorization header: {@code x-amz-date}, or else {@code Date}.
 * See the AWS page "Elements of an AWS API request signature".
 */
public final class SignedDate {
  private static final DateTimeFormatter BASIC =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT);

  private static final String EPOCH = "19700101T000000Z";

  private SignedDate() {}

  /**
   * Returns the date as {@code yyyyMMdd'T'HHmmss'Z'}; fails with AccessDenied if it is missing,
   * invalid or given twice.
   */
  static String of(Headers headers) {
    boolean own = headers.has("x-amz-date");
    var dates = headers.all(own ? "x-amz-date" : "date");
    if (dates.size() != 1) {
      throw invalid();
    }
    var date = dates.getFirst().strip();
    if (Credential.isDate(date)) {
      return date;
    }
    if (own) {
      throw invalid();
    }
    return basic(date);
  }

  /**
   * Returns the date of a request with signature version 2, whose {@code x-amz-date} may be an HTTP
   * date. Dates before 1970 are invalid.
   */
  public static String ofVersion2(Headers headers) {
    var dates = headers.all(headers.has("x-amz-date") ? "x-amz-date" : "date");
    if (dates.size() != 1) {
      throw invalid();
    }
    var given = dates.getFirst().strip();
    var date = Credential.isDate(given) ? given : basic(given);
    if (date.compareTo(EPOCH) < 0) {
      throw invalid();
    }
    return date;
  }

  /** Converts an HTTP date. The day of the week is redundant and ignored. */
  private static String basic(String date) {
    int comma = date.indexOf(',');
    try {
      return ZonedDateTime.parse(
              date.substring(comma + 1).strip(), DateTimeFormatter.RFC_1123_DATE_TIME)
          .withZoneSameInstant(ZoneOffset.UTC)
          .format(BASIC);
    } catch (DateTimeException malformed) {
      throw invalid();
    }
  }

  private static S3Exception invalid() {
    return new S3Exception(
        S3Error.AccessDenied, "AWS authentication requires a valid Date or x-amz-date header");
  }
}
