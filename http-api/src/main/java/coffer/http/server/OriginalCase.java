package coffer.http.server;

import java.util.List;
import java.util.Map;
import org.apache.pekko.util.ByteString;

/**
 * The Host and Expect headers with their original capitalization, which the client may have signed.
 * Pekko HTTP needs them, so {@link HeadEscapes} cannot hide them, and converts them to lower case.
 * Therefore an additional header with a name unknown to Pekko HTTP is inserted after each, and
 * replaces it again after parsing.
 */
final class OriginalCase {
  private static final String NAME = "x-coffer-original-case";
  private static final List<String> LOWERED = List.of("host", "expect");

  private OriginalCase() {}

  /** Builds the additional header line. */
  static ByteString header(String value) {
    return ByteString.fromString(NAME + ": " + value + "\r\n");
  }

  /**
   * Restores the original values. Clients can send the additional header, too, but it is only used
   * if it equals the parsed value, ignoring case.
   */
  static void restore(Map<String, List<String>> headers) {
    var originals = headers.remove(NAME);
    if (originals == null) {
      return;
    }
    for (var name : LOWERED) {
      var parsed = headers.getOrDefault(name, List.of());
      for (var original : originals) {
        if (parsed.size() == 1 && original.equalsIgnoreCase(parsed.getFirst())) {
          headers.put(name, List.of(original));
        }
      }
    }
  }
}
