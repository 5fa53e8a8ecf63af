package coffer.http.s3.header;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A non-empty byte range {@code [from, from + length)} of an object.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9110#section-14">RFC 9110, section 14</a>
 */
public record ByteRange(long from, long length) {
  /** Possessive, or a header of many blanks would take quadratic time. */
  private static final Pattern SINGLE =
      Pattern.compile("\\s*+bytes\\s*+=\\s*+(\\d*+)\\s*+-\\s*+(\\d*+)\\s*+");

  private static final Pattern COPY = Pattern.compile("bytes=(\\d+)-(\\d+)");

  /**
   * Parses a {@code Range} header for an object of {@code size} bytes.
   *
   * @return empty if the whole object is to be sent: for headers that a server may ignore
   *     (malformed, another unit, more than one range) and for a suffix range of an empty object
   * @throws S3Exception InvalidRange if the range is outside the object
   */
  public static Optional<ByteRange> parse(String header, long size) {
    var match = SINGLE.matcher(header);
    if (!match.matches() || (match.group(1).isEmpty() && match.group(2).isEmpty())) {
      return Optional.empty();
    }
    if (match.group(1).isEmpty()) {
      var wanted = number(match.group(2));
      if (wanted == 0) {
        throw notSatisfiable(header, size);
      }
      var suffix = Math.min(wanted, size);
      return suffix == 0 ? Optional.empty() : Optional.of(new ByteRange(size - suffix, suffix));
    }
    var first = number(match.group(1));
    var last = match.group(2).isEmpty() ? Long.MAX_VALUE : number(match.group(2));
    if (last < first) {
      return Optional.empty();
    }
    if (first >= size) {
      throw notSatisfiable(header, size);
    }
    return Optional.of(new ByteRange(first, Math.min(last, size - 1) - first + 1));
  }

  /**
   * {@code x-amz-copy-source-range}: both ends are required and must be within the source object.
   *
   * @throws S3Exception InvalidArgument, or InvalidRequest if the range starts after the end of the
   *     source
   */
  public static ByteRange ofCopy(String header, long size) {
    var match = COPY.matcher(header);
    if (!match.matches() || number(match.group(2)) < number(match.group(1))) {
      throw invalidCopy(
          "The x-amz-copy-source-range value must be of the form bytes=first-last where first and"
              + " last are the zero-based offsets of the first and last bytes to copy",
          header);
    }
    var first = number(match.group(1));
    var last = number(match.group(2));
    if (first >= size) {
      throw new S3Exception(
          S3Error.InvalidRequest, "The specified copy range is invalid for the source object size");
    }
    if (last >= size) {
      throw invalidCopy("Range specified is not valid for source object of size: " + size, header);
    }
    return new ByteRange(first, last - first + 1);
  }

  /** The value of the {@code Content-Range} header. */
  public String contentRange(long size) {
    return "bytes " + from + "-" + (from + length - 1) + "/" + size;
  }

  /** Parses a number; if it exceeds the range of a long, the maximum value has the same effect. */
  private static long number(String digits) {
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException e) {
      return Long.MAX_VALUE;
    }
  }

  private static S3Exception notSatisfiable(String header, long size) {
    return new S3Exception(
        S3Error.InvalidRange,
        S3Error.InvalidRange.message(),
        Map.of("RangeRequested", header.strip(), "ActualObjectSize", Long.toString(size)));
  }

  private static S3Exception invalidCopy(String message, String header) {
    return NumberParameters.invalid("x-amz-copy-source-range", header, message);
  }
}
