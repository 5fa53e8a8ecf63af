package coffer.policy;

/**
 * Matcher of patterns in which {@code *} stands for any sequence of characters and {@code ?} for
 * exactly one. The pieces between stars are searched from left to right, which takes linear time.
 * Only a piece with {@code ?} between two stars can take the product of its length and the text's.
 */
public final class Wildcard {
  // Unicode reserves these two code points for a program's own use.
  private static final char LITERAL_STAR = (char) 0xFDD0;
  private static final char LITERAL_QUESTION_MARK = (char) 0xFDD1;

  private static final int PIECE_STEPS = 8;

  private Wildcard() {}

  /** The pattern that matches a text, whose {@code *} and {@code ?} are no wildcards. */
  static String literal(String text) {
    return text.replace('*', LITERAL_STAR).replace('?', LITERAL_QUESTION_MARK);
  }

  /** Matches a short text that no client chooses freely, such as the ARN of a bucket. */
  public static boolean matches(String pattern, String text) {
    return matches(pattern, text, false, Steps.unlimited());
  }

  /** The same without regard to the case of ASCII letters. */
  public static boolean matchesIgnoringCase(String pattern, String text) {
    return matches(pattern, text, true, Steps.unlimited());
  }

  static boolean matches(String pattern, String text, boolean anyCase, Steps steps) {
    int head = common(pattern, 0, text, 0, anyCase);
    steps.take(1L + head);
    if (head == pattern.length() || pattern.charAt(head) != '*') {
      return head == pattern.length() && head == text.length();
    }
    steps.take(pattern.length() - head);
    int lastStar = pattern.lastIndexOf('*');
    int tail = pattern.length() - lastStar - 1;
    int end = text.length() - tail;
    if (end < head || common(pattern, lastStar + 1, text, end, anyCase) < tail) {
      return false;
    }
    // The first place of each piece leaves the most room for the later ones.
    int from = head;
    for (int star = head; star < lastStar && from >= 0; ) {
      int next = pattern.indexOf('*', star + 1);
      var piece = pattern.substring(star + 1, next);
      steps.take(PIECE_STEPS);
      from =
          piece.isEmpty() || piece.indexOf('?') >= 0
              ? endByTrying(piece, text, from, end, anyCase, steps)
              : endByBorders(piece, text, from, end, anyCase, steps);
      star = next;
    }
    return from >= 0;
  }

  /** How many characters match from two places on, up to a star. */
  private static int common(String pattern, int start, String text, int from, boolean anyCase) {
    int max = Math.min(pattern.length() - start, text.length() - from);
    for (int at = 0; at < max; at++) {
      char wanted = pattern.charAt(start + at);
      char given = text.charAt(from + at);
      if (wanted == '*'
          || (wanted != given
              && wanted != '?'
              && plain(wanted, anyCase) != plain(given, anyCase))) {
        return at;
      }
    }
    return max;
  }

  /** The end of the first match of a piece between two places of the text; -1 if there is none. */
  private static int endByTrying(
      String piece, String text, int from, int end, boolean anyCase, Steps steps) {
    for (int at = from; at + piece.length() <= end; at++) {
      int same = common(piece, 0, text, at, anyCase);
      steps.take(1L + same);
      if (same == piece.length()) {
        return at + same;
      }
    }
    return -1;
  }

  /**
   * The same in linear time for a piece without {@code ?} (Knuth, Morris and Pratt, "Fast Pattern
   * Matching in Strings", 1977).
   */
  private static int endByBorders(
      String piece, String text, int from, int end, boolean anyCase, Steps steps) {
    if (!steps.compared.mayContain(text, piece)) {
      return -1;
    }
    // borders[n]: the longest proper beginning of the first n + 1 characters that also ends them.
    var borders = new int[piece.length()];
    for (int at = 1; at < piece.length(); at++) {
      borders[at] = extended(piece, borders, borders[at - 1], piece.charAt(at), anyCase);
    }
    int same = 0;
    int at = from;
    while (at < end && same < piece.length()) {
      same = extended(piece, borders, same, text.charAt(at++), anyCase);
    }
    steps.take(2L * (piece.length() + at - from));
    return same == piece.length() ? at : -1;
  }

  /** How much of the piece matches after one more character. */
  private static int extended(String piece, int[] borders, int same, char next, boolean anyCase) {
    char given = plain(next, anyCase);
    int length = same;
    while (plain(piece.charAt(length), anyCase) != given) {
      if (length == 0) {
        return 0;
      }
      length = borders[length - 1];
    }
    return length + 1;
  }

  /** The one character that stands for all that count as the same. */
  static char plain(char c, boolean anyCase) {
    return switch (c) {
      case LITERAL_STAR -> '*';
      case LITERAL_QUESTION_MARK -> '?';
      default -> anyCase && c >= 'A' && c <= 'Z' ? (char) (c + ('a' - 'A')) : c;
    };
  }

  /** Whether some text matches both patterns. */
  static boolean overlap(String one, String other) {
    // reached[j]: whether the processed part of `one` and the first j characters of `other` can
    // match the same text.
    var reached = new boolean[other.length() + 1];
    reached[0] = true;
    for (int j = 0; j < other.length() && other.charAt(j) == '*'; j++) {
      reached[j + 1] = true;
    }
    for (int i = 0; i < one.length(); i++) {
      char a = one.charAt(i);
      var next = new boolean[other.length() + 1];
      next[0] = a == '*' && reached[0];
      for (int j = 0; j < other.length(); j++) {
        char b = other.charAt(j);
        boolean star = a == '*' || b == '*';
        next[j + 1] =
            reached[j] && (star || a == b || a == '?' || b == '?')
                || star && (next[j] || reached[j + 1]);
      }
      reached = next;
    }
    return reached[other.length()];
  }
}
