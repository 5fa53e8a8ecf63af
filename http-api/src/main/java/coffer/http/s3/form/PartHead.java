package coffer.http.s3.form;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The headers of a part of a form, of which only {@code Content-Disposition} matters.
 *
 * @param name the name of the field, in lower case
 * @param filename without its folder, which some browsers send too; empty if there is none
 */
record PartHead(String name, String filename) {
  private static final String DISPOSITION = "content-disposition:";
  private static final int BOUNDARY_CHARS_MAX = 70;

  /**
   * Returns the boundary of a form. Fails with PreconditionFailed for any other type of content,
   * and with MalformedPOSTRequest for a boundary that RFC 2046 does not allow.
   */
  static String boundary(String contentType) {
    int end = contentType.indexOf(';');
    var type = (end < 0 ? contentType : contentType.substring(0, end)).strip();
    if (!type.equalsIgnoreCase("multipart/form-data")) {
      throw new S3Exception(
          S3Error.PreconditionFailed,
          S3Error.PreconditionFailed.message(),
          Map.of("Condition", "Bucket POST must be of the enclosure-type multipart/form-data"));
    }
    var boundary =
        parameters(end < 0 ? "" : contentType.substring(end)).getOrDefault("boundary", "");
    boolean valid =
        !boundary.isEmpty()
            && boundary.length() <= BOUNDARY_CHARS_MAX
            && !boundary.endsWith(" ")
            && boundary.chars().allMatch(c -> c >= ' ' && c < 0x7F);
    if (!valid) {
      throw FormParser.malformed("its content type has no valid boundary");
    }
    return boundary;
  }

  /** Parses the lines of a part's head, each of which begins with the end of the one before. */
  static PartHead parse(String lines) {
    Map<String, String> found = null;
    for (var line : lines.split("\r\n")) {
      if (line.regionMatches(true, 0, DISPOSITION, 0, DISPOSITION.length())) {
        if (found != null) {
          throw FormParser.malformed("a field has two Content-Disposition headers");
        }
        var value = line.substring(DISPOSITION.length());
        int end = value.indexOf(';');
        found = parameters(end < 0 ? "" : value.substring(end));
      }
    }
    var name = found == null ? "" : found.getOrDefault("name", "");
    if (found == null || name.isEmpty()) {
      throw FormParser.malformed("a field has no name");
    }
    var filename = found.getOrDefault("filename", "");
    int folder = Math.max(filename.lastIndexOf('/'), filename.lastIndexOf('\\'));
    return new PartHead(name.toLowerCase(Locale.ROOT), filename.substring(folder + 1));
  }

  /**
   * Parses the parameters of a header, {@code ; name="value"; other=value}. Browsers write a quote
   * as {@code %22}, other clients as {@code \"}; a backslash before anything else is one.
   */
  private static Map<String, String> parameters(String text) {
    var found = new LinkedHashMap<String, String>();
    int at = 0;
    while (at < text.length()) {
      int equals = text.indexOf('=', at);
      if (equals < 0) {
        break;
      }
      var name = text.substring(at, equals).replace(';', ' ').strip().toLowerCase(Locale.ROOT);
      var value = new StringBuilder();
      at = equals + 1;
      if (at < text.length() && text.charAt(at) == '"') {
        at = quoted(text, at + 1, value);
      } else {
        int end = text.indexOf(';', at);
        end = end < 0 ? text.length() : end;
        value.append(text.substring(at, end).strip());
        at = end;
      }
      if (found.putIfAbsent(name, value.toString()) != null) {
        throw FormParser.malformed("a header has the parameter " + name + " twice");
      }
    }
    return found;
  }

  private static int quoted(String text, int from, StringBuilder value) {
    for (int at = from; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c == '"') {
        return at + 1;
      }
      if (c == '\\' && at + 1 < text.length() && text.charAt(at + 1) == '"') {
        at++;
        c = '"';
      }
      value.append(c);
    }
    throw FormParser.malformed("a quote is not closed");
  }

  /** Decodes UTF-8; fails with MalformedPOSTRequest if it is invalid. */
  static String text(byte[] bytes, int from, int to) {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes, from, to - from))
          .toString();
    } catch (CharacterCodingException invalid) {
      throw FormParser.malformed("a field is not in UTF-8");
    }
  }
}
