package coffer.http.wire;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.text.PercentCoding;
import java.util.ArrayList;
import java.util.List;

/**
 * The unmodified request target of the request line. Paths are never normalized, because {@code
 * ..}, {@code .}, {@code //} and {@code %2F} may be part of a key.
 *
 * @param rawPath the part before {@code ?}; begins with {@code /}
 * @param rawQuery the part after {@code ?}; may be empty
 */
public record RawTarget(String rawPath, String rawQuery, Query query) {
  private static final int PARAMETERS_MAX = 1_000;

  /**
   * Parses an origin-form target (RFC 9112, section 3.2.1). Fails with InvalidURI for the other
   * forms, invalid escapes and invalid UTF-8.
   */
  public static RawTarget parse(String target) {
    if (!target.startsWith("/")) {
      throw new S3Exception(S3Error.InvalidURI);
    }
    int mark = target.indexOf('?');
    if (mark < 0) {
      return new RawTarget(target, "", parseQuery(""));
    }
    var rawQuery = target.substring(mark + 1);
    return new RawTarget(target.substring(0, mark), rawQuery, parseQuery(rawQuery));
  }

  /** Parses and decodes the parameters of a query or form; {@code +} means a space. */
  public static Query parseQuery(String raw) {
    var parameters = new ArrayList<Query.Parameter>();
    for (int from = 0; from < raw.length(); ) {
      int to = raw.indexOf('&', from);
      int end = to < 0 ? raw.length() : to;
      if (end > from) {
        if (parameters.size() == PARAMETERS_MAX) {
          throw new S3Exception(
              S3Error.InvalidURI, "The request has more than " + PARAMETERS_MAX + " parameters.");
        }
        parameters.add(parseParameter(raw.substring(from, end)));
      }
      from = end + 1;
    }
    return new Query(List.copyOf(parameters));
  }

  private static Query.Parameter parseParameter(String pair) {
    int equals = pair.indexOf('=');
    return equals < 0
        ? new Query.Parameter(decode(pair, true), "")
        : new Query.Parameter(
            decode(pair.substring(0, equals), true), decode(pair.substring(equals + 1), true));
  }

  /**
   * Decodes a part of a target once; fails with InvalidURI for invalid escapes or invalid UTF-8.
   *
   * @param plusIsSpace whether {@code +} means a space, as in query strings but not in paths
   */
  public static String decode(String raw, boolean plusIsSpace) {
    return PercentCoding.decode(raw, plusIsSpace)
        .orElseThrow(() -> new S3Exception(S3Error.InvalidURI));
  }
}
