package coffer.lab.gateway;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The head of an HTTP/1.1 message: its first line and headers, and the bytes as they came.
 *
 * @param firstLine its words, at most three
 * @param headers names in lower case; of repeated headers the last
 */
record MessageHead(ByteBuffer bytes, List<String> firstLine, Map<String, String> headers) {

  /** Waits for a whole head and takes it from the wire. Empty at the end of the stream. */
  static Optional<MessageHead> read(Wire wire) throws IOException {
    int seen = 0;
    while (true) {
      var arrived = wire.arrived();
      int end = end(arrived, seen);
      if (end >= 0) {
        var bytes = new byte[end];
        arrived.get(bytes);
        return Optional.of(parse(bytes));
      }
      seen = Math.max(0, arrived.remaining() - 3);
      if (wire.isFull()) {
        throw new ProtocolException("the HTTP headers are too long");
      }
      if (!wire.fill()) {
        if (wire.arrived().hasRemaining()) {
          throw new ProtocolException("the connection ended within the HTTP headers");
        }
        return Optional.empty();
      }
    }
  }

  /** Returns the length of the head with its empty line, or -1. */
  private static int end(ByteBuffer bytes, int from) {
    int start = bytes.position();
    for (int i = start + from + 3; i < bytes.limit(); i++) {
      if (bytes.get(i) == '\n'
          && bytes.get(i - 1) == '\r'
          && bytes.get(i - 2) == '\n'
          && bytes.get(i - 3) == '\r') {
        return i + 1 - start;
      }
    }
    return -1;
  }

  static MessageHead parse(byte[] bytes) {
    var text = new String(bytes, StandardCharsets.ISO_8859_1);
    int end = text.indexOf("\r\n");
    var firstLine = List.of(text.substring(0, end).split(" ", 3));
    var headers = new TreeMap<String, String>();
    for (int begin = end + 2; begin < text.length(); begin = end + 2) {
      end = text.indexOf("\r\n", begin);
      int colon = text.indexOf(':', begin);
      if (colon > begin && colon < end) {
        headers.put(
            text.substring(begin, colon).toLowerCase(Locale.ROOT),
            text.substring(colon + 1, end).strip());
      }
    }
    return new MessageHead(ByteBuffer.wrap(bytes), firstLine, headers);
  }

  /** Returns the interim response that asks a client for its body. */
  static ByteBuffer proceed() {
    return ByteBuffer.wrap("HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns the head with further header lines after its own. */
  MessageHead with(String... lines) {
    var own = text().substring(0, bytes.limit() - "\r\n".length());
    return of(own + String.join("\r\n", lines) + "\r\n\r\n");
  }

  /** Returns the head of a request with another target. */
  MessageHead at(String target) {
    return of(word(0) + " " + target + text().substring(word(0).length() + 1 + word(1).length()));
  }

  private String text() {
    return new String(bytes.array(), StandardCharsets.ISO_8859_1);
  }

  private static MessageHead of(String text) {
    return parse(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  String header(String name, String otherwise) {
    return headers.getOrDefault(name, otherwise);
  }

  /** The nth word of the first line, from 0; empty if there is none. */
  String word(int index) {
    return index < firstLine.size() ? firstLine.get(index) : "";
  }

  /** Returns a value of the query; empty if there is none. */
  String parameter(String name) {
    var target = word(1);
    int question = target.indexOf('?');
    for (var pair : question < 0 ? new String[0] : target.substring(question + 1).split("&")) {
      if (pair.startsWith(name + "=")) {
        return S3Call.decoded(pair.substring(name.length() + 1));
      }
    }
    return "";
  }

  int status() throws ProtocolException {
    try {
      return Integer.parseInt(word(1));
    } catch (NumberFormatException wrong) {
      throw new ProtocolException("not an HTTP response: " + String.join(" ", firstLine));
    }
  }

  boolean closes() {
    return header("connection", "").equalsIgnoreCase("close") || firstLine.contains("HTTP/1.0");
  }

  /** Whether the sender waits for 100 Continue before it sends the body. */
  boolean waitsForContinue() {
    return header("expect", "").equalsIgnoreCase("100-continue");
  }

  /** The host that a request names, without its port. */
  String host() {
    var host = header("host", "");
    int colon = host.lastIndexOf(':');
    return colon > host.lastIndexOf(']') ? host.substring(0, colon) : host;
  }
}
