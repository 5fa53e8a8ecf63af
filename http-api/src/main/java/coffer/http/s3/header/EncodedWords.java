package coffer.http.s3.header;

import coffer.store.text.Ascii;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The codec of encoded words (RFC 2047), such as {@code =?UTF-8?Q?caf=C3=A9?=}, in which S3 accepts
 * and returns user metadata that is not ASCII.
 */
public final class EncodedWords {
  private static final String START = "=?";
  private static final String END = "?=";
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private EncodedWords() {}

  /**
   * Decodes all encoded words of a value. Words that are malformed, in an unknown charset, or that
   * would yield control characters stay as they are.
   */
  public static String decode(String value) {
    int from = value.indexOf(START);
    if (from < 0) {
      return value;
    }
    var text = new StringBuilder(value.length());
    int copied = 0;
    boolean afterWord = false;
    while (from >= 0) {
      int end = end(value, from);
      var word = end < 0 ? null : word(value.substring(from + START.length(), end));
      if (word == null) {
        from = value.indexOf(START, from + START.length());
        continue;
      }
      var between = value.substring(copied, from);
      // Space between two encoded words only separates them (RFC 2047, section 6.2).
      text.append(afterWord && between.isBlank() ? "" : between).append(word);
      copied = end + END.length();
      afterWord = true;
      from = value.indexOf(START, copied);
    }
    return text.append(value, copied, value.length()).toString();
  }

  /** The index of the end mark: after the charset, the encoding and the text. */
  private static int end(String value, int start) {
    int charset = value.indexOf('?', start + START.length());
    int encoding = charset < 0 ? -1 : value.indexOf('?', charset + 1);
    return encoding < 0 ? -1 : value.indexOf(END, encoding + 1);
  }

  private static @Nullable String word(String inner) {
    int charset = inner.indexOf('?');
    int encoding = inner.indexOf('?', charset + 1);
    var text = inner.substring(encoding + 1);
    try {
      var bytes =
          switch (inner.substring(charset + 1, encoding)) {
            case "B", "b" -> Base64.getDecoder().decode(text);
            case "Q", "q" -> unquoted(text);
            default -> throw new IllegalArgumentException("unknown encoding");
          };
      var decoded =
          charset(inner.substring(0, charset))
              .newDecoder()
              .decode(ByteBuffer.wrap(bytes))
              .toString();
      return Ascii.only(decoded, c -> c >= 0x20 && c != 0x7F) ? decoded : null;
    } catch (IllegalArgumentException | CharacterCodingException malformed) {
      return null;
    }
  }

  private static Charset charset(String name) {
    return switch (name.toUpperCase(Locale.ROOT)) {
      case "UTF-8" -> StandardCharsets.UTF_8;
      case "ISO-8859-1" -> StandardCharsets.ISO_8859_1;
      case "US-ASCII" -> StandardCharsets.US_ASCII;
      default -> throw new IllegalArgumentException("unknown charset");
    };
  }

  private static byte[] unquoted(String text) {
    var bytes = ByteBuffer.allocate(text.length());
    for (int at = 0; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c == '=') {
        if (at + 2 >= text.length()) {
          throw new IllegalArgumentException("incomplete escape");
        }
        bytes.put((byte) HexFormat.fromHexDigits(text, at + 1, at + 3));
        at += 2;
      } else if (c > 0x7F) {
        throw new IllegalArgumentException("not ASCII");
      } else {
        bytes.put((byte) (c == '_' ? ' ' : c));
      }
    }
    return Arrays.copyOf(bytes.array(), bytes.position());
  }

  /**
   * Returns ASCII as it is, and encodes other values: quoted if they are mostly ASCII, else in
   * base64, as S3 does.
   */
  static String encode(String value) {
    return Ascii.only(value, c -> c < 0x7F) && survives(value) ? value : asWord(value);
  }

  /** Whether a value is read as it is sent: it has no space at its ends, and no encoded word. */
  public static boolean survives(String value) {
    return !value.startsWith(" ") && !value.endsWith(" ") && decode(value).equals(value);
  }

  /** Encodes any value. */
  public static String asWord(String value) {
    int ascii = 0;
    for (int at = 0; at < value.length(); at++) {
      ascii += value.charAt(at) < 0x7F ? 1 : 0;
    }

    var utf8 = value.getBytes(StandardCharsets.UTF_8);
    return ascii > value.length() - ascii
        ? "=?UTF-8?Q?" + quoted(utf8) + END
        : "=?UTF-8?B?" + Base64.getEncoder().encodeToString(utf8) + END;
  }

  private static String quoted(byte[] utf8) {
    var text = new StringBuilder(utf8.length * 2);
    for (byte b : utf8) {
      if (b == ' ') {
        text.append('_');
      } else if (b < 0x20 || b == 0x7F || b == '=' || b == '?' || b == '_') {
        HEX.toHexDigits(text.append('='), b);
      } else {
        text.append((char) b);
      }
    }
    return text.toString();
  }
}
