package coffer.store.text;

import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;

/** Percent-encoding (RFC 3986) of UTF-8 text, with the rules of SigV4 and S3. */
public final class PercentCoding {
  private static final char[] HEX = "0123456789ABCDEF".toCharArray();

  private PercentCoding() {}

  /**
   * Decodes text once; empty for invalid escapes or invalid UTF-8.
   *
   * @param plusIsSpace whether {@code +} means a space, as in query strings but not in paths
   */
  public static Optional<String> decode(String raw, boolean plusIsSpace) {
    if (raw.indexOf('%') < 0 && raw.indexOf('+') < 0 && isAscii(raw)) {
      return Optional.of(raw);
    }
    try {
      var source = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(raw.toCharArray()));
      // Decodes in place, since the result is never longer.
      var bytes = source.duplicate();
      while (source.hasRemaining()) {
        byte next = source.get();
        if (next == '%') {
          int value = source.remaining() < 2 ? -1 : digit(source.get()) << 4 | digit(source.get());
          if (value < 0) {
            return Optional.empty();
          }
          bytes.put((byte) value);
        } else {
          bytes.put(next == '+' && plusIsSpace ? (byte) ' ' : next);
        }
      }
      return Optional.of(StandardCharsets.UTF_8.newDecoder().decode(bytes.flip()).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }

  /**
   * Encodes all characters except unreserved ones, with upper-case hex digits.
   *
   * @param keepSlash whether to keep {@code /}, as in the path of an S3 canonical request
   */
  public static String encode(String text, boolean keepSlash) {
    var out = new StringBuilder(text.length() + 16);
    for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
      if (isUnreserved(next) || keepSlash && next == '/') {
        out.append((char) next);
      } else {
        out.append('%').append(HEX[next >> 4 & 15]).append(HEX[next & 15]);
      }
    }
    return out.toString();
  }

  private static boolean isUnreserved(byte c) {
    return c >= 'a' && c <= 'z'
        || c >= 'A' && c <= 'Z'
        || c >= '0' && c <= '9'
        || c == '-'
        || c == '.'
        || c == '_'
        || c == '~';
  }

  private static boolean isAscii(String raw) {
    return Ascii.only(raw, c -> c < 0x80);
  }

  /** The value of a hex digit, or -1. */
  private static int digit(byte c) {
    return HexFormat.isHexDigit(c) ? HexFormat.fromHexDigit(c) : -1;
  }
}
