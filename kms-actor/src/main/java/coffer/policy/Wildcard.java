package coffer.policy;

/**
 * Matcher of patterns in which {@code *} stands for any sequence of characters and {@code ?} for
 * exactly one. The worst case takes time proportional to the product of the lengths of pattern and
 * text, without recursion, so that a hostile pattern cannot stall the server.
 */
public final class Wildcard {
  // Unicode reserves these two code points for a program's own use.
  private static final char LITERAL_STAR = (char) 0xFDD0;
  private static final char LITERAL_QUESTION_MARK = (char) 0xFDD1;

  private Wildcard() {}

  /** The pattern that matches a text, whose {@code *} and {@code ?} are no wildcards. */
  static String literal(String text) {
    return text.replace('*', LITERAL_STAR).replace('?', LITERAL_QUESTION_MARK);
  }

  public static boolean matches(String pattern, String text) {
    return matches(pattern, text, false);
  }

  /** Matches without regard to the case of ASCII letters. */
  public static boolean matchesIgnoringCase(String pattern, String text) {
    return matches(pattern, text, true);
  }

  private static boolean matches(String pattern, String text, boolean anyCase) {
    int p = 0;
    int t = 0;
    int starAt = -1;
    int resumeAt = 0;
    while (t < text.length()) {
      if (p < pattern.length() && pattern.charAt(p) == '*') {
        starAt = p++;
        resumeAt = t;
      } else if (p < pattern.length()
          && (pattern.charAt(p) == '?' || same(pattern.charAt(p), text.charAt(t), anyCase))) {
        p++;
        t++;
      } else if (starAt >= 0) {
        // Backtracking to the last star is enough: earlier ones have already matched as little as
        // possible.
        p = starAt + 1;
        t = ++resumeAt;
      } else {
        return false;
      }
    }
    while (p < pattern.length() && pattern.charAt(p) == '*') {
      p++;
    }
    return p == pattern.length();
  }

  private static boolean same(char one, char other, boolean anyCase) {
    return switch (one) {
      case LITERAL_STAR -> other == '*' || other == one;
      case LITERAL_QUESTION_MARK -> other == '?' || other == one;
      default -> one == other || anyCase && lower(one) == lower(other);
    };
  }

  private static char lower(char c) {
    return c >= 'A' && c <= 'Z' ? (char) (c + ('a' - 'A')) : c;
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
