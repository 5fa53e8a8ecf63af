package coffer.http.server.socket;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;

/**
 * The only requests that a port with TLS answers without it: whether the node lives, is ready, or
 * may restart. Inside TLS, a probe cannot be told from a client until both have waited for their
 * handshakes. The answers are public, and name nothing.
 */
final class PlainProbe {
  /** More than the longest request line of a probe. */
  static final int LINE_BYTES_MAX = 48;

  private static final Pattern LINE =
      Pattern.compile(
          "(GET|HEAD) /(?:-|minio/health)/(live|ready|(?<=/-/)restartable) (HTTP/1\\.[01])\r?\n");

  private PlainProbe() {}

  /**
   * Returns the request to serve in place of everything that the client sends, if that is a probe.
   * It has none of the client's headers, and no path that could name an object.
   *
   * @param first the first bytes of a connection
   */
  static Optional<ByteString> requestFor(ByteString first) {
    var line = LINE.matcher(first.take(LINE_BYTES_MAX).decodeString(StandardCharsets.ISO_8859_1));
    if (!line.lookingAt()) {
      return Optional.empty();
    }
    return Optional.of(
        ByteString.fromString(
            "%s /-/%s %s\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                .formatted(line.group(1), line.group(2), line.group(3))));
  }
}
