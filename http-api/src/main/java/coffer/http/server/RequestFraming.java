package coffer.http.server;

import java.nio.charset.StandardCharsets;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A scanner that finds the boundaries of HTTP/1.1 messages (RFC 9112) in the data of a connection,
 * so that the total size of request heads can be limited before they are parsed. It validates only
 * the headers that give the length of a body, because the parser accepts values in which others see
 * a different length, and then reads a body as the next request. Other data it does not understand
 * counts as part of a head, whose length is limited. Not thread-safe.
 */
final class RequestFraming {
  /** Longer than any header line that is relevant here, including its value. */
  private static final int LINE_BYTES_READ = 64;

  /** Long enough for a complete Host header: a domain name has up to 253 characters. */
  private static final int LINE_BYTES_KEPT = 320;

  /**
   * The amount of body data that may be passed on together with its head if the body is too long to
   * be buffered.
   */
  private static final int BODY_TOGETHER_BYTES = 8 * 1024;

  private static final int LENGTH_DIGITS_MAX = 18;

  private enum State {
    HEAD,
    BODY,
    /** A {@link ChunkedBody} takes the bytes until the body ends. */
    CHUNKED
  }

  /** The end of the last header, and the empty line. */
  private static final int HEAD_END_BYTES = 4;

  private final int headBytesMax;
  private final int stopsMax;
  private final LongPredicate waitsFor;
  private final byte[] line = new byte[LINE_BYTES_KEPT];
  private final HeadEscapes escapes = new HeadEscapes();
  private State state = State.HEAD;
  private int lineLength;
  private int headBytes;
  private boolean inHeaders;
  private boolean needsPadding;

  /** The last byte of the request line, which is 0 for HTTP/1.0. That version has no chunks. */
  private byte minorVersion;

  private boolean chunked;
  private boolean separate;
  private long left;

  /** Length of the current body if it is to be passed on together with its head; otherwise 0. */
  private int together;

  private int ahead;
  private boolean tooLong;
  private boolean lengthInvalid;
  private @Nullable String capitalized;

  /**
   * @param headBytesMax maximum size of a request line with its headers
   * @param stopsMax maximum number of ends of heads in one piece
   * @param waitsFor whether to buffer a body of the given length, up to 2 GiB, and pass it to the
   *     parser together with its head
   */
  RequestFraming(int headBytesMax, int stopsMax, LongPredicate waitsFor) {
    this.headBytesMax = headBytesMax;
    this.stopsMax = stopsMax;
    this.waitsFor = waitsFor;
  }

  /**
   * Scans the next bytes. Stops early after many requests, at the beginning of a long or chunked
   * body, before and after a request that is to be passed on together with its body, and after a
   * Host or Expect header {@linkplain #takeCapitalized with capitals} or a header with an
   * {@linkplain #isLengthInvalid invalid length}.
   *
   * @return the number of bytes from {@code from} on that may be passed to the parser at once. If
   *     these are all remaining bytes, they must be passed together with the {@link
   *     #missingBodyBytes missing} ones
   */
  int scan(byte[] bytes, int from) {
    int stops = 0;
    int begun = from;
    int at = from + ahead;
    ahead = 0;
    together = state == State.BODY ? together : 0;
    while (at < bytes.length) {
      if (state == State.BODY) {
        at += skip(bytes.length - at);
        if (state == State.HEAD) {
          if (together > 0) {
            return at - from;
          }
          begun = at;
        }
        continue;
      }
      byte next = bytes[at++];
      // Cut off at the end of a line, a head could be complete, and would be served.
      boolean endsLine = next == '\r' || next == '\n';
      if (++headBytes > headBytesMax + (endsLine ? HEAD_END_BYTES : 0)) {
        tooLong = true;
        return at - from;
      }
      if (needsEscape(next)) {
        escapes.mark(at - 1);
      }
      if (next != '\n') {
        minorVersion = inHeaders || next == '\r' ? minorVersion : next;
        if (lineLength < LINE_BYTES_KEPT) {
          line[lineLength++] = next;
        }
      } else if (endLine()) {
        if (together > 0 && begun > from) {
          ahead = at - begun;
          return begun - from;
        }
        if (++stops >= stopsMax
            || isInChunkedBody()
            || isBodySeparate() && bytes.length - at > BODY_TOGETHER_BYTES) {
          return at - from;
        }
        begun = state == State.HEAD ? at : begun;
      } else if (capitalized != null || lengthInvalid) {
        return at - from;
      }
    }
    return at - from;
  }

  private boolean needsEscape(byte next) {
    if (next < 0) {
      needsPadding = inHeaders;
      return !inHeaders;
    }
    if (needsPadding && (next == '\r' || next == '\n')) {
      needsPadding = false;
      return true;
    }
    return next == ':' && inHeaders && HeadEscapes.isHidden(line, lineLength);
  }

  /** The changes to the scanned bytes, which must be made before another array is scanned. */
  HeadEscapes escapes() {
    return escapes;
  }

  /** The number of bytes that are still to come of a body whose length is known. */
  long bodyBytesLeft() {
    return state == State.BODY ? left : 0;
  }

  /** Whether a chunked body follows. No scan is allowed before {@link #endChunkedBody}. */
  boolean isInChunkedBody() {
    return state == State.CHUNKED;
  }

  void endChunkedBody() {
    begin(State.HEAD);
  }

  /** The number of missing bytes of a body that is to be passed on together with its head. */
  int missingBodyBytes() {
    return together > 0 && state == State.BODY ? (int) left : 0;
  }

  /**
   * The number of bytes at the end of the last scan that belong to a body to be passed on together
   * with its head.
   */
  int joinedBodyBytes() {
    return together - missingBodyBytes();
  }

  /** Stops buffering the current body, whose remaining bytes are then passed on as they arrive. */
  void stopBuffering() {
    together = 0;
  }

  /**
   * Continues within a body.
   *
   * @return how many of the next {@code count} bytes belong to it
   */
  int skip(int count) {
    int skipped = (int) Math.min(left, count);
    left -= skipped;
    if (left == 0) {
      state = State.HEAD;
    }
    return skipped;
  }

  /** Whether the body is passed on separately; valid after the line that ends a head. */
  private boolean isBodySeparate() {
    return state == State.BODY && together == 0;
  }

  /** Whether a head has exceeded its limit; the scanner must not be used after that. */
  boolean headTooLong() {
    return tooLong;
  }

  /**
   * Whether the last line scanned is a Content-Length or Transfer-Encoding header that does not
   * give the length of a body unambiguously; the scanner must not be used after that.
   */
  boolean isLengthInvalid() {
    return lengthInvalid;
  }

  /** Whether the scan is inside an incomplete request head. */
  boolean isInHead() {
    return state == State.HEAD && headBytes > 0;
  }

  /** Handles the end of a line. Returns whether it ended a head. */
  private boolean endLine() {
    boolean empty = lineLength == 0 || lineLength == 1 && line[0] == '\r';
    int length = isHost() ? lineLength : Math.min(lineLength, LINE_BYTES_READ);
    var text = new String(line, 0, length, StandardCharsets.ISO_8859_1);
    boolean whole = length == lineLength;
    lineLength = 0;
    return empty ? endHead() : header(text, whole);
  }

  private boolean isHost() {
    return lineLength > 5
        && line[4] == ':'
        && (line[0] | ' ') == 'h'
        && (line[1] | ' ') == 'o'
        && (line[2] | ' ') == 's'
        && (line[3] | ' ') == 't';
  }

  /**
   * Returns and clears the value of a Host or Expect header with capitals that was just scanned.
   */
  @Nullable String takeCapitalized() {
    var taken = capitalized;
    capitalized = null;
    return taken;
  }

  private static boolean hasCapitals(String text) {
    for (int at = 0; at < text.length(); at++) {
      if (text.charAt(at) >= 'A' && text.charAt(at) <= 'Z') {
        return true;
      }
    }
    return false;
  }

  /**
   * @param whole whether this is the complete line
   */
  private boolean header(String text, boolean whole) {
    int colon = text.indexOf(':');
    if (inHeaders && colon > 0) {
      var name = text.substring(0, colon);
      if (name.equalsIgnoreCase("transfer-encoding")) {
        chunked = true;
        lengthInvalid =
            !whole || minorVersion == '0' || !value(text, colon).equalsIgnoreCase("chunked");
      } else if (name.equalsIgnoreCase("expect")) {
        separate = true; // the client waits for 100 Continue
        capitalized = hasCapitals(text.substring(colon)) ? value(text, colon) : null;
      } else if (name.equalsIgnoreCase("content-length")) {
        separate |= left > 0; // the parser rejects duplicates
        var length = value(text, colon);
        lengthInvalid = !whole || !isLength(length);
        left = lengthInvalid ? 0 : Long.parseLong(length);
      } else if (name.equalsIgnoreCase("host") && hasCapitals(text.substring(colon))) {
        capitalized = value(text, colon);
      }
    }
    inHeaders = true;
    return false;
  }

  private static String value(String header, int colon) {
    return header.substring(colon + 1).strip();
  }

  /**
   * Whether a value consists of digits only. The parser ignores spaces between them, reads an empty
   * value as 0, and longer numbers modulo 2<sup>64</sup>.
   */
  private static boolean isLength(String value) {
    for (int at = 0; at < value.length(); at++) {
      if (value.charAt(at) < '0' || value.charAt(at) > '9') {
        return false;
      }
    }
    return !value.isEmpty() && value.length() <= LENGTH_DIGITS_MAX;
  }

  /**
   * Empty lines before a request line also count as heads, because the parser skips each
   * individually.
   */
  private boolean endHead() {
    long length = left;
    boolean separateBody = separate;
    var next =
        inHeaders && chunked ? State.CHUNKED : inHeaders && length > 0 ? State.BODY : State.HEAD;
    begin(next);
    if (next == State.BODY) {
      left = length;
      together = !separateBody && waitsFor.test(length) ? (int) length : 0;
    }
    return true;
  }

  private void begin(State next) {
    state = next;
    headBytes = 0;
    inHeaders = false;
    chunked = false;
    separate = false;
    left = 0;
  }
}
