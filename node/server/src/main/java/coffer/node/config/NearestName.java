package coffer.node.config;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** The suggestion of a known name for a misspelt one. */
public final class NearestName {
  private NearestName() {}

  /**
   * Returns the known name with the smallest edit distance, if that is at most a third of the
   * letters. Case, hyphens and underscores are ignored.
   */
  public static Optional<String> of(String written, Collection<String> known) {
    var plain = plain(written);
    Optional<String> nearest = Optional.empty();
    int fewest = Math.max(1, plain.length() / 3) + 1;
    for (var name : known) {
      int changes = plain.length() > 64 ? fewest : distance(plain, plain(name));
      if (changes < fewest
          || changes == fewest && nearest.filter(n -> n.compareTo(name) > 0).isPresent()) {
        fewest = changes;
        nearest = Optional.of(name);
      }
    }
    return nearest;
  }

  /** Returns {@code : did you mean NAME?}, or an empty text. */
  static String hint(String written, Collection<String> known) {
    return of(written, known).map(name -> ": did you mean " + name + "?").orElse("");
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
  }

  /** Returns the number of letters to insert, delete, replace or swap with a neighbour. */
  static int distance(String a, String b) {
    var rows = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          rows[i][j] = i + j;
          continue;
        }
        int replaced = rows[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        rows[i][j] = Math.min(replaced, Math.min(rows[i - 1][j], rows[i][j - 1]) + 1);
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          rows[i][j] = Math.min(rows[i][j], rows[i - 2][j - 2] + 1);
        }
      }
    }
    return rows[a.length()][b.length()];
  }
}
