package coffer.http.observe.delivery;

import coffer.http.s3.configuration.LoggingConfiguration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** The keys of log objects, as the AWS page "Log object key format" describes them. */
final class LogKeys {
  private static final DateTimeFormatter SECOND = format("uuuu-MM-dd-HH-mm-ss");
  private static final DateTimeFormatter DAY = format("uuuu/MM/dd");

  private LogKeys() {}

  private static DateTimeFormatter format(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(ZoneOffset.UTC);
  }

  /**
   * @param place account, region and name of the source bucket, joined by slashes
   * @param day of the requests
   * @param now the time of delivery
   * @param unique at most 32 letters and digits
   */
  static String of(
      LoggingConfiguration to, String place, LocalDate day, Instant now, String unique) {
    return to.prefix()
        + switch (to.format()) {
          case SIMPLE -> SECOND.format(now);
          case PARTITIONED_BY_DELIVERY -> place + "/" + DAY.format(now) + "/" + SECOND.format(now);
          case PARTITIONED_BY_EVENT ->
              place + "/" + DAY.format(day) + "/" + SECOND.format(day.atStartOfDay());
        }
        + "-"
        + unique;
  }
}
