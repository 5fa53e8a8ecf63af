package coffer.kms.rootkey;

import java.nio.CharBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * The rule for a passphrase under which a root key is sealed. Drives and backups have the sealed
 * key, and their holder can guess without a limit.
 *
 * <p>A passphrase needs {@value #CHARACTERS_MIN} characters that count. A character does not count
 * if it and the three before it appear earlier in the passphrase, or in a sequence that everybody
 * tries. Case is ignored.
 *
 * <p>Without a UTF-8 locale, Java reads each byte of a variable that is outside ASCII as U+FFFD. A
 * key under such a passphrase would not open with the one that the operator has kept.
 */
public final class PassphraseRule {
  private static final int CHARACTERS_MIN = 16;
  private static final int WINDOW = 4;

  /** The rest is not examined, since the work grows with the square of the length. */
  private static final int EXAMINED_MAX = 1024;

  private static final List<char[]> SEQUENCES =
      List.of(
          "abcdefghijklmnopqrstuvwxyz".toCharArray(),
          "zyxwvutsrqponmlkjihgfedcba".toCharArray(),
          "01234567890 9876543210".toCharArray(),
          "qwertyuiopasdfghjklzxcvbnm qwertzuiop azertyuiop 1q2w3e4r5t6y 1qaz2wsx3edc"
              .toCharArray(),
          "password passphrase changeme".toCharArray());

  private PassphraseRule() {}

  public static boolean accepts(char[] passphrase) {
    var text = new char[Math.min(passphrase.length, EXAMINED_MAX)];
    int counted = 0;
    for (int at = 0; at < text.length; at++) {
      text[at] = Character.toLowerCase(passphrase[at]);
      if (!Character.isLowSurrogate(text[at]) && !isPredictable(text, at)) {
        counted++;
      }
    }
    Arrays.fill(text, '\0');
    return counted >= CHARACTERS_MIN && !isGarbled(passphrase);
  }

  private static boolean isGarbled(char[] passphrase) {
    return CharBuffer.wrap(passphrase).chars().anyMatch(character -> character == '\uFFFD');
  }

  /**
   * @throws RootKeyException with the rule, and a way to make a passphrase
   */
  public static void require(char[] passphrase) {
    if (isGarbled(passphrase)) {
      throw new RootKeyException(
          "the passphrase has letters that this locale cannot read, so it would not open the key"
              + " elsewhere: set LC_ALL=C.UTF-8, or use COFFER_ROOT_PASSPHRASE_FILE");
    }
    if (!accepts(passphrase)) {
      throw new RootKeyException(
          "the passphrase is too easy to guess for whoever gets a drive or a backup: it needs "
              + CHARACTERS_MIN
              + " characters, not counting repetitions and sequences such as 123456. Take five"
              + " random words, or the output of: openssl rand -base64 24");
    }
  }

  private static boolean isPredictable(char[] text, int at) {
    int from = at + 1 - WINDOW;
    return from >= 0
        && (occurs(text, from, text, at)
            || SEQUENCES.stream().anyMatch(known -> occurs(text, from, known, known.length)));
  }

  /** Whether the window of the text that begins at {@code from} is in the other, before its end. */
  private static boolean occurs(char[] text, int from, char[] other, int end) {
    for (int at = 0; at + WINDOW <= end; at++) {
      if (Arrays.equals(text, from, from + WINDOW, other, at, at + WINDOW)) {
        return true;
      }
    }
    return false;
  }
}
