package coffer.store.text;

import java.util.function.IntPredicate;

/**
 * Character checks for short ASCII strings. They replace regular expressions and streams, which
 * took a twentieth of a small request's CPU time.
 */
public final class Ascii {
  private Ascii() {}

  /** Whether all characters are allowed. */
  public static boolean only(String text, IntPredicate allowed) {
    for (int at = 0; at < text.length(); at++) {
      if (!allowed.test(text.charAt(at))) {
        return false;
      }
    }
    return true;
  }

  /** {@code 0-9}. */
  public static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  /** {@code a-z0-9}. */
  public static boolean isLowerOrDigit(int c) {
    return isDigit(c) || (c >= 'a' && c <= 'z');
  }

  /** {@code 0-9a-f}. */
  public static boolean isLowerHex(int c) {
    return isDigit(c) || (c >= 'a' && c <= 'f');
  }
}
