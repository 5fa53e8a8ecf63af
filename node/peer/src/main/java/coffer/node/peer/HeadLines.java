package coffer.node.peer;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * The head of an HTTP/1.1 message from another node.
 *
 * @param fields by their names, in any case
 */
record HeadLines(String first, Map<String, String> fields) {
  private static final int LINE_BYTES_MAX = 4 * 1024;
  private static final int LINES_MAX = 64;

  static HeadLines read(InputStream in) throws IOException {
    var head = new HeadLines(line(in), new TreeMap<>(String.CASE_INSENSITIVE_ORDER));
    for (int count = 0; count < LINES_MAX; count++) {
      var line = line(in);
      if (line.isEmpty()) {
        return head;
      }
      int colon = line.indexOf(':');
      head.fields.put(line.substring(0, Math.max(colon, 0)), line.substring(colon + 1).strip());
    }
    throw new IOException("too many header lines");
  }

  /** The length of the body; negative if it is chunked. */
  long length() throws IOException {
    return fields.containsKey("Transfer-Encoding")
        ? -1
        : number(fields.getOrDefault("Content-Length", "0"));
  }

  static long number(String digits) throws IOException {
    try {
      return Long.parseUnsignedLong(digits);
    } catch (NumberFormatException malformed) {
      throw new IOException("invalid number in a head", malformed);
    }
  }

  /** Reads a line, without its end. */
  static String line(InputStream in) throws IOException {
    var bytes = new byte[128];
    int length = 0;
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("truncated message");
      }
      if (length == bytes.length) {
        if (length >= LINE_BYTES_MAX) {
          throw new IOException("a header line is too long");
        }
        bytes = Arrays.copyOf(bytes, 2 * length);
      }
      bytes[length++] = (byte) next;
    }
    if (length > 0 && bytes[length - 1] == '\r') {
      length--;
    }
    return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
  }
}
