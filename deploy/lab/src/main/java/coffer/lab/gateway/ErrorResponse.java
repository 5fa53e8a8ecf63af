package coffer.lab.gateway;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/**
 * An error that the gateway sends in place of a service.
 *
 * @param headers the lines that are the service's own
 */
record ErrorResponse(int status, String reason, String code, List<String> headers, String body) {
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
          .withZone(ZoneOffset.UTC);

  /**
   * Returns the whole response.
   *
   * @param method HEAD gets no body
   * @param closes whether the connection is closed afterwards
   */
  ByteBuffer bytes(String method, boolean closes, Instant now) {
    var head =
        new StringBuilder("HTTP/1.1 ").append(status).append(' ').append(reason).append("\r\n");
    headers.forEach(line -> head.append(line).append("\r\n"));
    head.append("Date: ").append(DATE.format(now)).append("\r\n");
    if (!method.equals("HEAD")) {
      head.append("Content-Length: ").append(body.length()).append("\r\n");
    }
    if (closes) {
      head.append("Connection: close\r\n");
    }
    head.append("\r\n").append(method.equals("HEAD") ? "" : body);
    return ByteBuffer.wrap(head.toString().getBytes(StandardCharsets.US_ASCII));
  }
}
