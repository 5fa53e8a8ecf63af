package coffer.http.s3.header;

import java.util.List;
import java.util.regex.Pattern;

/** The conversion of ETags, which have quotes in headers and XML, but not inside Coffer. */
public final class EntityTags {
  private static final Pattern COMMA = Pattern.compile(",");

  private EntityTags() {}

  public static String quoted(String etag) {
    return '"' + etag + '"';
  }

  /** Parses an ETag from a client, with or without quotes and weakness indicator. */
  public static String bare(String written) {
    var etag = written.strip();
    if (etag.startsWith("W/")) {
      etag = etag.substring(2);
    }
    if (etag.length() >= 2 && etag.startsWith("\"") && etag.endsWith("\"")) {
      etag = etag.substring(1, etag.length() - 1);
    }
    return etag;
  }

  /** Whether a list of ETags, as in {@code If-Match}, contains the given one or {@code *}. */
  static boolean anyMatches(List<String> headerValues, String etag) {
    return headerValues.stream()
        .flatMap(COMMA::splitAsStream)
        .map(EntityTags::bare)
        .anyMatch(each -> each.equals("*") || each.equals(etag));
  }
}
