package coffer.http.server.socket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.NullMarked;

/**
 * The answer to plain HTTP at a port with TLS. A client would report a TLS alert as a broken
 * connection, and try again. It is no redirect, so that nobody keeps sending secrets in the clear.
 */
@NullMarked
final class PlainRefusal {
  /** No record of TLS begins with a letter. */
  private static final Pattern METHOD = Pattern.compile("[A-Z]{3,7} ");

  private static final String BODY =
      "<Error><Code>InvalidRequest</Code><Message>This port serves HTTPS. Use a URL that begins"
          + " with https://.</Message></Error>\n";

  private static final byte[] RESPONSE =
      ("HTTP/1.1 400 Bad Request\r\nContent-Type: application/xml\r\nConnection: close\r\n"
              + "Content-Length: %d\r\n\r\n%s".formatted(BODY.length(), BODY))
          .getBytes(StandardCharsets.US_ASCII);

  private PlainRefusal() {}

  /** Whether the first bytes of a connection are those of an HTTP request. */
  static boolean isDue(ByteString first) {
    return METHOD.matcher(first.take(8).decodeString(StandardCharsets.ISO_8859_1)).lookingAt();
  }

  /** Writes the answer, for which a socket that has sent nothing has room. */
  static void send(SocketChannel socket) throws IOException {
    socket.write(ByteBuffer.wrap(RESPONSE));
  }
}
