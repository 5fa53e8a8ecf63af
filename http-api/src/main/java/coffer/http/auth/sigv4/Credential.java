package coffer.http.auth.sigv4;

import coffer.http.error.S3Exception;
import coffer.store.text.Ascii;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The parsed credential of a signature: {@code AKID/yyyyMMdd/region/service/aws4_request}. */
record Credential(String accessKeyId, String date, String region, String service) {
  private static final Set<String> SERVICES =
      Set.of("s3", "s3express", "kms", "sts", "iam", "sqs", "cloudtrail", "coffer");
  private static final String DATE_FORM = "00000000T000000Z";
  private static final int HEADER_NAME_CHARS_MAX = 8 * 1024;
  private static final String TOKEN_MARKS = "!#$%&'*+.^_`|~-";
  private static final int ACCESS_KEY_ID_CHARS_MAX = 128;
  private static final int SIGNED_HEADERS_MAX = 768;

  /**
   * @param signedDate the request's {@code x-amz-date}; the date in the scope must match its day
   */
  static Credential parse(String text, String signedDate, boolean presigned) {
    var parts = parts(text);
    if (parts.length != 5
        || parts[0].isEmpty()
        || parts[0].length() > ACCESS_KEY_ID_CHARS_MAX
        || !parts[4].equals("aws4_request")) {
      throw SigV4Errors.credential(
          presigned,
          "the Credential is mal-formed; expecting"
              + " \"<YOUR-AKID>/YYYYMMDD/REGION/SERVICE/aws4_request\".");
    }
    if (!signedDate.startsWith(parts[1]) || parts[1].length() != 8) {
      throw SigV4Errors.credential(
          presigned,
          "Invalid credential date. This date is not the same as X-Amz-Date: \""
              + signedDate.substring(0, 8)
              + "\".");
    }
    if (!SERVICES.contains(parts[3])) {
      throw SigV4Errors.credential(
          presigned, "incorrect service. This endpoint belongs to \"s3\".");
    }
    return new Credential(parts[0], parts[1], parts[2], parts[3]);
  }

  /** The ID of an imported access key may have slashes itself. */
  private static String[] parts(String text) {
    var parts = text.split("/", -1);
    if (parts.length <= 5) {
      return parts;
    }
    var last = Arrays.copyOfRange(parts, parts.length - 5, parts.length);
    last[0] = String.join("/", Arrays.copyOf(parts, parts.length - 4));
    return last;
  }

  static boolean isDate(String text) {
    if (text.length() != DATE_FORM.length()) {
      return false;
    }
    for (int at = 0; at < DATE_FORM.length(); at++) {
      char form = DATE_FORM.charAt(at);
      char given = text.charAt(at);
      if (form == '0' ? !Ascii.isDigit(given) : given != form) {
        return false;
      }
    }
    return true;
  }

  /**
   * Parses the signed headers, for example {@code host;x-amz-date}: names in lower case, without
   * duplicates.
   */
  static List<String> signedHeaders(String text, boolean presigned) {
    var names = List.of(text.split(";", -1));
    if (names.size() > SIGNED_HEADERS_MAX || new HashSet<>(names).size() != names.size()) {
      throw malformedHeaders(presigned);
    }
    for (var name : names) {
      if (!isHeaderName(name)) {
        throw malformedHeaders(presigned);
      }
    }
    return names;
  }

  /** A token of RFC 9110, section 5.6.2, in lower case. */
  private static boolean isHeaderName(String name) {
    return !name.isEmpty()
        && name.length() <= HEADER_NAME_CHARS_MAX
        && Ascii.only(name, c -> Ascii.isLowerOrDigit(c) || TOKEN_MARKS.indexOf(c) >= 0);
  }

  private static S3Exception malformedHeaders(boolean presigned) {
    return SigV4Errors.malformed(presigned, "the SignedHeaders component is mal-formed.");
  }
}
